package hearsay.ui.model.lesson;

import hearsay.teach.lesson.LocalizedText;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.teach.lesson.play.Progress;
import hearsay.ui.model.work.Entry.Dated;
import hearsay.ui.model.work.Entry.LessonText;
import hearsay.ui.model.work.SavedAttempt;
import hearsay.ui.model.work.SavedAttempt.Seed;
import hearsay.ui.model.work.SavedPages;
import hearsay.ui.model.work.Work;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides which attempt a lesson continues. A lesson is named by its [key][SavedAttempt#key].
///
/// A lesson opens with the answers that were last worked on. So a new attempt takes their place
/// only once it has an answer of its own, and a stray press hides no homework.
///
/// @param assigned the value of `--seed`, if it was given
public record Attempts(Work work, @Nullable Seed assigned) {
  /// A lesson file with a kept attempt.
  public record KeptFile(String key, String title) {}

  /// Where a lesson begins.
  ///
  /// @param checkpoint null for the first page
  /// @param continued the attempt from which that comes
  /// @param hidesAnswers whether the lesson has changed, so that it cannot show the last answers
  record Start(
      Seed seed,
      @Nullable Progress checkpoint,
      @Nullable SavedAttempt continued,
      boolean hidesAnswers) {
    Start(Seed seed, @Nullable Progress checkpoint, @Nullable SavedAttempt continued) {
      this(seed, checkpoint, continued, false);
    }

    static Start fresh(Seed seed) {
      return new Start(seed, null, null);
    }
  }

  /// The variants of a lesson by seed. Reading one may block.
  interface Variants extends LongFunction<LessonFile.Result> {}

  /// Returns the key of a lesson file.
  public static String key(Path file) {
    return file.toAbsolutePath().normalize().toString();
  }

  /// Returns the variants of a lesson as it is now. It blocks, and reads each variant once.
  Variants variants(String key) {
    var read = new HashMap<Long, LessonFile.Result>();
    if (SavedAttempt.isPath(key)) {
      return seed -> read.computeIfAbsent(seed, _ -> LessonFile.read(Path.of(key), seed));
    }
    var source =
        SavedAttempt.isFile(key)
            ? work.attempts(key).findFirst().flatMap(this::text)
            : LessonLibrary.open().text(key);
    var text = source.orElse("");
    return seed ->
        read.computeIfAbsent(seed, _ -> LessonFile.read(text, key + LessonFile.EXTENSION, seed));
  }

  /// Returns the entries that part a file from the attempts at another lesson which had its path.
  List<Dated> displaced(String key, Variants variants) {
    var here = work.attempts(key).filter(_ -> SavedAttempt.isPath(key)).toList();
    return here.stream()
        .filter(it -> isOther(it, here.getFirst(), variants))
        .map(it -> replacing(it, it.hasWork() ? it.withoutPath() : it.withdrawn()))
        .toList();
  }

  /// Returns the attempts as a lesson file sees them: without the [#displaced] ones, and with those
  /// that were made at the same lesson in another place. These stay stored under their own keys.
  Attempts seenBy(String key, Variants variants) {
    var atFiles = work.attempts().filter(it -> SavedAttempt.isFile(it.key())).toList();
    var found =
        atFiles.stream()
            .filter(it -> SavedAttempt.isFile(key) && !it.key().equals(key))
            .filter(it -> !isOther(it, atFiles.getFirst(), variants) && isAt(it, variants))
            .map(it -> replacing(it, it.withKey(key)));
    return new Attempts(work.with(displaced(key, variants)).with(found.toList()), assigned);
  }

  /// The next millisecond replaces an entry, and keeps its place among the others.
  private Dated replacing(SavedAttempt before, SavedAttempt after) {
    return new Dated(work.millisOf(before) + 1, after);
  }

  /// All variants have the same ID, so only that of the `newest` attempt is read.
  private static boolean isOther(SavedAttempt attempt, SavedAttempt newest, Variants variants) {
    var variant = variants.apply(newest.seed().value()).lesson();
    return variant.filter(attempt.version()::isOtherThan).isPresent();
  }

  private static boolean isAt(SavedAttempt attempt, Variants variants) {
    var variant = variants.apply(attempt.seed().value()).lesson();
    return variant.filter(attempt.version()::isSameAs).isPresent();
  }

  /// Returns the assigned seed, or else `value`.
  Seed seed(long value) {
    return assigned == null ? Seed.of(value) : assigned;
  }

  /// Returns this window's attempts at the whole lesson, the newest first. Without `--seed`, they
  /// are those for the assignment that was opened last.
  private List<SavedAttempt> own(String key) {
    var whole = work.attempts(key).filter(SavedAttempt::isWhole).toList();
    return whole.stream()
        .filter(
            it -> it.seed().isSameAssignment(assigned == null ? whole.getFirst().seed() : assigned))
        .toList();
  }

  /// Returns this window's attempts that have answers, the last one worked on first.
  Stream<SavedAttempt> answered(String key) {
    return work.answered(key).filter(own(key)::contains);
  }

  /// One that was only presented to its end is not continued.
  private Stream<SavedAttempt> begun(String key) {
    return own(key).stream().limit(1).filter(it -> !it.hasWork() && !it.isFinished());
  }

  /// Returns where a lesson was left, which may be its summary.
  ///
  /// @param firstSeed the seed for a lesson that has no attempt
  Start resume(String key, long firstSeed, Variants variants) {
    return firstFitting(answered(key), variants)
        .orElseGet(() -> withoutAnswers(key, firstSeed, variants));
  }

  private Start withoutAnswers(String key, long firstSeed, Variants variants) {
    var start =
        firstFitting(begun(key), variants)
            .or(() -> own(key).stream().findFirst().map(last -> after(last.seed(), variants)))
            .orElseGet(() -> Start.fresh(seed(firstSeed)));
    return new Start(
        start.seed, start.checkpoint, start.continued, answered(key).findAny().isPresent());
  }

  /// Returns the start of a new attempt in the next variant, unless the variant is assigned.
  Start after(Seed last, Variants variants) {
    return Start.fresh(last.isAssigned() ? last : seed(variants.apply(last.value()).nextSeed()));
  }

  /// Returns where the review of a lesson's missed pages begins, or where it was left. If the
  /// lesson has changed, those pages mean nothing, and it is taken whole.
  Start review(String key, long firstSeed, Variants variants) {
    var missed = work.toReview(key);
    if (missed.isEmpty()) {
      return resume(key, firstSeed, variants);
    }
    var last = missed.get();
    if (continuing(last, variants).isEmpty()) {
      return withoutAnswers(key, firstSeed, variants);
    }
    var pages = last.missedPages();
    var begun =
        work.attempts(key)
            .takeWhile(it -> !it.equals(last))
            .filter(it -> it.review().equals(pages) && !it.isFinished());
    var next = Seed.of(variants.apply(last.seed().value()).nextSeed());
    return firstFitting(begun, variants).orElse(new Start(next, Progress.reviewOf(pages), null));
  }

  private static Optional<Start> firstFitting(Stream<SavedAttempt> attempts, Variants variants) {
    return attempts.flatMap(it -> continuing(it, variants).stream()).findFirst();
  }

  /// Returns where an attempt was left; empty if the lesson now asks or does something else.
  static Optional<Start> continuing(SavedAttempt attempt, Variants variants) {
    return variants
        .apply(attempt.seed().value())
        .lesson()
        .flatMap(lesson -> SavedPages.read(attempt, lesson))
        .map(checkpoint -> new Start(attempt.seed(), checkpoint, attempt));
  }

  /// Returns the YAML with which an attempt was made, if it is stored.
  Optional<String> text(SavedAttempt attempt) {
    return work.find(attempt.version().text(), LessonText.class).map(LessonText::text);
  }

  /// Returns the title of a lesson that has been begun but not finished.
  public Optional<String> unfinishedTitle(String key) {
    return Stream.concat(answered(key), begun(key))
        .findFirst()
        .filter(it -> !it.isFinished())
        .map(Attempts::title);
  }

  /// Returns the lesson files that have an attempt, the most recent first. A lesson that was opened
  /// in several places is listed with the last one.
  public List<KeptFile> files() {
    var latest = new ArrayList<SavedAttempt>();
    work.attempts()
        .map(SavedAttempt::key)
        .filter(SavedAttempt::isFile)
        .distinct()
        .flatMap(key -> own(key).stream().limit(1))
        .filter(it -> latest.stream().noneMatch(later -> isSameFile(it, later)))
        .forEachOrdered(latest::add);
    return latest.stream().map(it -> new KeptFile(it.key(), title(it))).toList();
  }

  private static boolean isSameFile(SavedAttempt one, SavedAttempt later) {
    return one.isPartOf(later) || one.withoutPath().key().equals(later.withoutPath().key());
  }

  /// Returns the latest answers to each version of a lesson but the one that was opened last.
  public List<SavedAttempt> atEarlierVersions() {
    var seen = new HashSet<List<String>>();
    return work.distinctAnswered().stream()
        .filter(it -> own(it.key()).contains(it) && text(it).isPresent())
        .filter(it -> !it.version().text().equals(own(it.key()).getFirst().version().text()))
        .filter(it -> seen.add(List.of(it.key(), it.version().text())))
        .toList();
  }

  public static String title(SavedAttempt attempt) {
    var titles = attempt.version().title();
    return titles.getOrDefault(
        Lessons.language(), titles.getOrDefault(LocalizedText.ENGLISH, attempt.key()));
  }
}
