package hearsay.ui.model.settings.migration;

import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.grade.BundledVersions;
import hearsay.teach.lesson.grade.SavedAnswers;
import hearsay.teach.lesson.grade.SavedAnswers.Result;
import hearsay.ui.model.work.Entry;
import hearsay.ui.model.work.Entry.Dated;
import hearsay.ui.model.work.Entry.Fact;
import hearsay.ui.model.work.Entry.LessonText;
import hearsay.ui.model.work.SavedAttempt;
import hearsay.ui.model.work.SavedAttempt.Page;
import hearsay.ui.model.work.SavedAttempt.Seed;
import hearsay.ui.model.work.SavedAttempt.Version;
import hearsay.ui.model.work.SavedPages;
import hearsay.ui.model.work.SavedProblem;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// Converts the progress that earlier releases kept in the `activity` of their settings. A damaged
/// item costs no other. An ID depends only on the item, so a repeated migration adds nothing.
final class ReleasedProgress {
  /// The fields of `activity` that held progress.
  static final List<String> FIELDS =
      List.of(
          "completedLessons",
          "lessonScores",
          "solvedProblems",
          "recentProblems",
          "attempts",
          "study");

  /// By ID, the oldest first.
  private final Map<String, Entry> entries = new LinkedHashMap<>();

  private final long savedMillis;

  private ReleasedProgress(long savedMillis) {
    this.savedMillis = savedMillis;
  }

  /// Returns the entries, dated in their order up to the time at which the settings were saved.
  static List<Dated> of(JsonNode activity, long savedMillis) {
    var progress = new ReleasedProgress(Math.max(savedMillis, Integer.MAX_VALUE));
    progress.read(activity);
    var dated = new ArrayList<Dated>();
    long millis = progress.savedMillis - progress.entries.size();
    for (var entry : progress.entries.values()) {
      millis++;
      boolean hasAnswers = entry instanceof SavedAttempt && entry.hasWork();
      dated.add(
          new Dated(millis, hasAnswers ? ((SavedAttempt) entry).with(entry.id(), millis) : entry));
    }
    return dated;
  }

  private void read(JsonNode activity) {
    var study = activity.path("study");
    facts(Fact.Kind.COMPLETED, activity.path("completedLessons"));
    facts(Fact.Kind.WATCHED, study.path("watchedScenes"));
    facts(Fact.Kind.PASSED, study.path("passedLessons"));
    facts(Fact.Kind.PRACTISED, study.path("practisedTopics"));
    each(activity.path("lessonScores"), it -> score(it, study.isMissingNode()));
    each(activity.path("recentProblems"), this::problem);
    var recent = List.copyOf(entries.values());
    each(activity.path("solvedProblems"), it -> solved(it.asString(), recent));
    recent.forEach(this::add); // they are the newer ones
    each(activity.path("attempts"), this::attempt);
    var place = study.path("place");
    var last =
        new Entry.Place(text(place, "topic"), text(place, "part"), text(place, "otherLesson"));
    if (!last.equals(Entry.Place.NONE)) {
      add(last);
    }
  }

  private void add(Entry entry) {
    entries.remove(entry.id());
    entries.put(entry.id(), entry);
  }

  /// The settings list the newest item first.
  private static void each(JsonNode list, Consumer<JsonNode> read) {
    for (var item : list.valueStream().filter(it -> !it.isNull()).toList().reversed()) {
      try {
        read.accept(item);
      } catch (JacksonException | IllegalArgumentException _) {
        // No release could read it either.
      }
    }
  }

  private static String text(JsonNode parent, String name) {
    return parent.path(name).stringValueOpt().orElse("");
  }

  private void facts(Fact.Kind kind, JsonNode names) {
    each(names, it -> add(new Fact(kind, it.asString())));
  }

  /// Releases without a course did not record hints, so their full scores count as passed.
  private void score(JsonNode stored, boolean passesIfFull) {
    var score =
        new Entry.Score(
            stored.required("lesson").asString(),
            stored.required("points").asInt(),
            stored.required("total").asInt());
    add(score);
    if (passesIfFull && score.points() == score.total()) {
      add(new Fact(Fact.Kind.PASSED, score.lesson()));
    }
  }

  private void problem(JsonNode stored) {
    add(
        new SavedProblem(
            Entry.idOf(stored),
            text(stored, "topic"),
            text(stored, "difficulty"),
            text(stored, "seed"),
            stored.path("answers").valueStream().map(it -> it.stringValueOpt().orElse("")).toList(),
            stored.path("isHelped").asBoolean(false),
            stored.path("isSolved").asBoolean(false)));
  }

  private void solved(String problem, List<Entry> recent) {
    var words = problem.split(" ", 3);
    boolean isRecent =
        recent.stream()
            .anyMatch(entry ->
                entry instanceof SavedProblem it
                    && it.isSolvedUnaided()
                    && it.problem().equals(problem));
    if (words.length == 3 && !isRecent) {
      var id = Entry.idOf(problem);
      add(new SavedProblem(id, words[0], words[1], words[2], List.of(), false, true));
    }
  }

  private void attempt(JsonNode stored) {
    var key = stored.required("key").asString();
    var title = new HashMap<String, String>();
    stored.path("title").forEachEntry((language, text) -> title.put(language, text.asString()));
    var seed = stored.required("seed");
    var attempt =
        new SavedAttempt(
            Entry.idOf(stored),
            key,
            new Version(lessonId(key), title, stored.required("hash").asString(), "", ""),
            new Seed(
                seed.required("value").asLong(),
                seed.required("isAssigned").asBoolean(),
                text(seed, "typed")),
            List.of(),
            stored.required("isFinished").asBoolean(),
            stored.required("hasOwnWork").asBoolean() ? savedMillis : 0,
            stored.required("pages").valueStream().map(ReleasedProgress::page).toList());
    add(
        texts(key).stream()
            .flatMap(text -> completed(attempt, text).stream())
            .findFirst()
            .orElse(attempt));
  }

  /// A lesson file is usually named after its ID.
  private static String lessonId(String key) {
    return key.replaceAll("^.*[/\\\\]|\\.[^.]*$", "");
  }

  /// Without its lesson, a page's answer is known, but not how it was marked.
  private static Page page(JsonNode stored) {
    var answer = words(stored.required("answer"));
    var right = words(stored.required("right"));
    var work =
        new SavedAnswers.Work(
            answer == null ? "" : String.join(", ", answer),
            stored.required("reason").asString(),
            "",
            answer != null ? Result.NOT_REVEALED : right != null ? Result.UNANSWERED : Result.READ,
            stored.required("isSolutionShown").asBoolean(),
            stored.required("isSkipped").asBoolean());
    return new Page(
        work,
        answer,
        right,
        stored.required("rightOptions").valueStream().map(JsonNode::asInt).toList(),
        stored.required("hints").asInt(),
        stored.required("moves").asInt());
  }

  private static @Nullable List<String> words(JsonNode list) {
    return list.isNull() ? null : list.valueStream().map(JsonNode::asString).toList();
  }

  /// Returns the texts that a lesson may have had, the newest first.
  private static List<String> texts(String key) {
    try {
      return SavedAttempt.isFile(key)
          ? List.of(LessonFile.read(Path.of(key), 0).text())
          : BundledVersions.texts(key).reversed();
    } catch (IOException | InvalidPathException _) {
      return List.of();
    }
  }

  /// Adds what only the lesson can tell, if the attempt was made with this text.
  private Optional<SavedAttempt> completed(SavedAttempt bare, String yaml) {
    var lesson = LessonFile.read(yaml, bare.key(), bare.seed().value()).lesson();
    var checkpoint = lesson.flatMap(it -> SavedPages.read(bare, it));
    if (checkpoint.isEmpty()) {
      return Optional.empty();
    }
    var text = LessonText.of(yaml);
    if (bare.hasWork()) {
      add(text);
    }
    return Optional.of(
        new SavedAttempt(
            bare.id(),
            bare.key(),
            Version.of(lesson.orElseThrow(), text),
            bare.seed(),
            bare.review(),
            bare.isFinished(),
            bare.workedMillis(),
            SavedPages.of(lesson.orElseThrow(), checkpoint.get().visits())));
  }
}
