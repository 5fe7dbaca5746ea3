package hearsay.teach.lesson.grade;

import hearsay.base.text.Texts;
import hearsay.journal.file.SessionException;
import hearsay.journal.file.SessionFile;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.grade.Grade.Criterion;
import hearsay.teach.lesson.grade.Submission.Content;
import hearsay.teach.lesson.grade.VersionGrader.Marker;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Marks files so that no change to a bundled lesson leads to a false mark.
///
/// A file with a [LessonStamp] is marked with the version that it names. Any other file is marked
/// with the chosen version. If it could also be for a rival, it keeps only the marks that it gets
/// in both.
///
/// @param chosen the lesson that the teacher named
/// @param bundled the bundled versions of that lesson, oldest first
/// @param rivals the versions that the class may have taken instead of the chosen one, which is
///   then the current one
record LessonGrader(VersionGrader chosen, List<VersionGrader> bundled, List<VersionGrader> rivals) {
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
    seeds.likely().forEach(chosen::startRun);
    if (file.content() instanceof Content.Typed) {
      rivals.forEach(rival -> seeds.likely().forEach(rival::startRun));
    }
  }

  /// Returns a file's marks, and warns if they come from another version than the chosen one.
  ///
  /// @throws IOException if the student's variant cannot be run
  List<Criterion> mark(Submission file, SeedReadings seeds, Consumer<String> warn)
      throws IOException, SessionException {
    return switch (file.content()) {
      case Content.Saved(var saved) -> {
        var version = stated(new LessonStamp(saved.hash(), saved.seed()), file, warn);
        yield version.isEmpty()
            ? SavedMarks.ofUnknownVersion(saved)
            : version.get().mark((lesson, model) -> SavedMarks.of(saved, lesson, model), seeds);
      }
      case Content.Typed(var typed) -> {
        var plausible = rivals.stream().filter(it -> !rulesOut(typed, it, seeds)).toList();
        yield agreed(typed::mark, seeds, plausible);
      }
      case Content.Recording(var path) -> {
        var session = SessionFile.read(path, _ -> {});
        Marker marker = (lesson, _) -> SessionReplay.mark(lesson, session.journal());
        var stamp = LessonStamp.in(session);
        var version =
            stamp.isEmpty() ? Optional.<VersionGrader>empty() : stated(stamp.get(), file, warn);
        yield version.isEmpty() ? agreed(marker, seeds, rivals) : version.get().mark(marker, seeds);
      }
      case Content.Unreadable _, Content.Unrelated _ ->
          throw new IllegalArgumentException("the file has no answers to mark");
    };
  }

  /// Finds the version that a stamp names. A lesson that a teacher has changed has no other
  /// versions, even if it has kept the ID of a bundled one.
  private Optional<VersionGrader> stated(LessonStamp stamp, Submission file, Consumer<String> warn)
      throws IOException {
    if (chosen.has(stamp)) {
      return Optional.of(chosen);
    }
    var version = bundledWith(stamp);
    if (version.isEmpty() || bundledWith(chosen.stamp(stamp.seed())).isEmpty()) {
      return Optional.empty();
    }
    warn.accept(TEXTS.get("version.other", file.path(), number(version.get()), bundled.size()));
    return version;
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
