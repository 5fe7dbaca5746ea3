package hearsay.teach.lesson.grade;

import hearsay.base.text.Texts;
import hearsay.journal.file.RecordingException;
import hearsay.journal.file.RecordingFile;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.grade.Grade.Criterion;
import hearsay.teach.lesson.grade.Submission.Content;
import hearsay.teach.lesson.grade.VersionGrader.Marker;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Marks files so that no change to a bundled lesson leads to a false mark.
///
/// A file with a [LessonStamp] is marked with the version that it names. Any other file is marked
/// with the chosen version. If it could also be for a rival, it keeps only the marks that it gets
/// in both. A progress file is marked by its best attempt at the lesson.
///
/// @param chosen the lesson that the teacher named
/// @param bundled the bundled versions of that lesson, oldest first
/// @param rivals the versions that the class may have taken instead of the chosen one, which is
///   then the current one
/// @param topic the ID of the lesson's topic in the course, or empty if it has none
record LessonGrader(
    VersionGrader chosen, List<VersionGrader> bundled, List<VersionGrader> rivals, String topic) {
  private static final Texts TEXTS = Texts.of(LessonGrader.class);

  /// Returns one variant of each version that a file without a stamp may be for.
  List<Lesson> candidates() throws IOException {
    var lessons = new ArrayList<>(List.of(chosen.anyVariant()));
    for (var rival : rivals) {
      lessons.add(rival.anyVariant());
    }
    return lessons;
  }

  /// Starts the runs that marking a file will probably need.
  void startRuns(Submission file, SeedReadings seeds) {
    if (file.content() instanceof Content.Progress(var progress)) {
      startRun(progress);
      return;
    }
    seeds.likely().forEach(chosen::startRun);
    if (file.content() instanceof Content.Typed) {
      rivals.forEach(rival -> seeds.likely().forEach(rival::startRun));
    }
  }

  private void startRun(SavedProgress progress) {
    try {
      var attempts = attempts(progress);
      if (!attempts.isEmpty()) {
        var best = best(attempts);
        versionOf(best).ifPresent(version -> version.startRun(best.seed()));
      }
    } catch (IOException _) {
      // It is reported when the file is marked.
    }
  }

  /// Returns a file's marks, and warns if they come from another version than the chosen one.
  ///
  /// @throws IOException if the student's variant cannot be run
  List<Criterion> mark(Submission file, SeedReadings seeds, Consumer<String> warn)
      throws IOException, RecordingException {
    return switch (file.content()) {
      case Content.Saved(var saved) -> markSaved(saved, file, warn);
      case Content.Progress(var progress) -> markBest(progress, file, warn);
      case Content.Typed(var typed) -> {
        var plausible = rivals.stream().filter(it -> !rulesOut(typed, it, seeds)).toList();
        yield agreed(typed::mark, seeds, plausible);
      }
      case Content.Recording(var path) -> {
        var recording = RecordingFile.read(path, _ -> {});
        Marker marker = (lesson, _) -> RecordingGrader.mark(lesson, recording.journal());
        var stamp = LessonStamp.in(recording);
        var version = stamp.isEmpty() ? Optional.<VersionGrader>empty() : stated(stamp.get());
        version.ifPresent(it -> warnOfOther(it, file, warn));
        yield version.isEmpty() ? agreed(marker, seeds, rivals) : version.get().mark(marker, seeds);
      }
      case Content.Unreadable _, Content.Unrelated _ ->
          throw new IllegalArgumentException("the file has no answers to mark");
    };
  }

  private List<Criterion> markSaved(SavedAnswers saved, Submission file, Consumer<String> warn)
      throws IOException {
    var version = versionOf(saved);
    if (version.isEmpty()) {
      return SavedMarks.ofUnknownVersion(saved);
    }
    if (version.get().has(stamp(saved))) {
      warnOfOther(version.get(), file, warn);
    } else {
      warn.accept(TEXTS.get("version.reworded", file.path()));
    }
    boolean isIntact = file.content() instanceof Content.Progress;
    return version
        .get()
        .mark(
            (lesson, model) -> SavedMarks.of(saved, isIntact, lesson, model),
            SeedReadings.of(saved));
  }

  private List<Criterion> markBest(SavedProgress progress, Submission file, Consumer<String> warn)
      throws IOException {
    var attempts = attempts(progress);
    if (attempts.isEmpty()) {
      // Releases that kept no attempts have left only the passes.
      return progress.topics().get(topic) == SavedProgress.Readiness.READY
          ? List.of(Criterion.byHand("file", TEXTS.get("progress.unrecorded")))
          : SavedMarks.ofNoAttempt(chosen.anyVariant());
    }
    var best = best(attempts);
    for (var other : attempts) {
      if (other.points() > best.points() && versionOf(other).isEmpty()) {
        warn.accept(TEXTS.get("progress.better", file.path()));
        break;
      }
    }
    return markSaved(best, file, warn);
  }

  /// Returns the attempts at any version of the lesson, the most recent first. A teacher's lesson
  /// may share its ID with a bundled one, which is then another lesson.
  ///
  /// A topic is ready only once every page has been done right, so its missed pages have all been
  /// corrected, also in a file of format 1, which does not say which.
  private List<SavedAnswers> attempts(SavedProgress progress) throws IOException {
    var attempts = new ArrayList<SavedAnswers>();
    var id = chosen.anyVariant().id();
    boolean isReady = progress.topics().get(topic) == SavedProgress.Readiness.READY;
    for (var attempt : progress.attempts()) {
      var saved = attempt.answers();
      if (saved.lesson().equalsIgnoreCase(id)
          && (versionOf(saved).isPresent() || bundledWith(stamp(saved)).isEmpty())) {
        attempts.add(saved.corrected(_ -> isReady));
      }
    }
    return attempts;
  }

  /// Returns the first attempt with the largest share of its version's points. An unknown version
  /// counts only if there is no other.
  private SavedAnswers best(List<SavedAnswers> attempts) throws IOException {
    var best = Collections.max(attempts, Comparator.comparingInt(SavedAnswers::points));
    double largest = -1;
    for (var attempt : attempts) {
      var version = versionOf(attempt);
      double share = version.isEmpty() ? -1 : version.get().share(attempt);
      if (share > largest) {
        best = attempt;
        largest = share;
      }
    }
    return best;
  }

  private static LessonStamp stamp(SavedAnswers saved) {
    return new LessonStamp(saved.hash(), saved.seed());
  }

  /// Finds the version that the answers name, or else the chosen one if only its wording differs.
  private Optional<VersionGrader> versionOf(SavedAnswers saved) throws IOException {
    var version = stated(stamp(saved));
    return version.isEmpty() && chosen.hasStepsOf(saved) ? Optional.of(chosen) : version;
  }

  /// Finds the version that a stamp names. A lesson that a teacher has changed has no other
  /// versions, even if it has kept the ID of a bundled one.
  private Optional<VersionGrader> stated(LessonStamp stamp) throws IOException {
    if (chosen.has(stamp)) {
      return Optional.of(chosen);
    }
    return isChosenBundled(stamp.seed()) ? bundledWith(stamp) : Optional.empty();
  }

  private boolean isChosenBundled(long seed) throws IOException {
    return !bundled.isEmpty() && bundledWith(chosen.stamp(seed)).isPresent();
  }

  private void warnOfOther(VersionGrader version, Submission file, Consumer<String> warn) {
    if (!version.equals(chosen)) {
      warn.accept(TEXTS.get("version.other", file.path(), number(version), bundled.size()));
    }
  }

  private Optional<VersionGrader> bundledWith(LessonStamp stamp) throws IOException {
    for (var version : bundled.reversed()) {
      if (version.has(stamp)) {
        return Optional.of(version);
      }
    }
    return Optional.empty();
  }

  private int number(VersionGrader version) {
    return bundled.indexOf(version) + 1;
  }

  /// The rival gets the benefit of any doubt about the student's variant.
  private boolean rulesOut(AnswersFile typed, VersionGrader rival, SeedReadings seeds) {
    try {
      return AnswerFit.rulesOut(
          chosen.fit(typed, seeds.likely()),
          rival.fit(typed, rival.orEachVariant(seeds.possible())));
    } catch (IOException _) {
      return false; // reported when the file is marked
    }
  }

  /// Returns the chosen version's marks, but leaves to the teacher each criterion that one of the
  /// others marks differently, lacks or adds.
  private List<Criterion> agreed(Marker marker, SeedReadings seeds, List<VersionGrader> others)
      throws IOException {
    var own = chosen.mark(marker, seeds);
    var marks = new LinkedHashMap<String, Criterion>();
    own.forEach(mark -> marks.put(mark.name(), mark));
    for (var other : others) {
      var theirs = other.mark(marker, seeds);
      var doubt = TEXTS.get("version.uncertain", number(other), bundled.size());
      for (var mark : Stream.concat(own.stream(), theirs.stream()).toList()) {
        if (!hasVerdict(own, mark) || !hasVerdict(theirs, mark)) {
          marks.put(mark.name(), Criterion.byHand(mark.name(), doubt));
        }
      }
    }
    return List.copyOf(marks.values());
  }

  private static boolean hasVerdict(List<Criterion> marks, Criterion mark) {
    return marks.stream()
        .anyMatch(it -> it.name().equals(mark.name()) && it.status() == mark.status());
  }
}
