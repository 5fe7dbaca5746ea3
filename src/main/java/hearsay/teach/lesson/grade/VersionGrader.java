package hearsay.teach.lesson.grade;

import hearsay.base.text.Texts;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.grade.Grade.Criterion;
import hearsay.teach.lesson.grade.Grade.Status;
import hearsay.teach.lesson.grade.Homework.Variants;
import hearsay.teach.lesson.play.RunReport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/// Marks files with one version of a lesson, each in the variant that its student took.
final class VersionGrader {
  private static final Texts TEXTS = Texts.of(VersionGrader.class);

  /// The number of consecutive seeds that are read to find a lesson's variants.
  private static final int SAMPLED_SEEDS = 48;

  /// The maximum number of variants that are run to prove an answer wrong in all of them.
  private static final int MAX_VARIANTS = 24;

  /// Marks one file as if it had been written for a given variant.
  interface Marker {
    List<Criterion> mark(Lesson lesson, RunReport model);
  }

  private final Variants variants;
  private final VariantRuns runs;
  private final Map<Long, Lesson> lessons = new HashMap<>();

  VersionGrader(Variants variants, VariantRuns runs) {
    this.variants = variants;
    this.runs = runs;
  }

  /// Returns a variant that can be read.
  Lesson anyVariant() throws IOException {
    var readable = LongStream.range(0, SAMPLED_SEEDS).boxed().flatMap(seed -> find(seed).stream());
    var first = readable.findFirst();
    return first.isPresent() ? first.get() : variants.of(0);
  }

  /// Returns the stamp of the variant that the seed selects.
  LessonStamp stamp(long seed) throws IOException {
    return LessonStamp.of(lesson(seed), seed);
  }

  boolean has(LessonStamp stamp) throws IOException {
    return stamp(stamp.seed()).hash().equalsIgnoreCase(stamp.hash());
  }

  /// Whether the answers are for a variant with the same steps and questions, however worded.
  boolean hasStepsOf(SavedAnswers saved) throws IOException {
    return LessonHash.withoutWording(lesson(saved.seed())).equalsIgnoreCase(saved.steps());
  }

  /// Returns the share of this version's points that the student was shown, from 0 to 1.
  double share(SavedAnswers saved) throws IOException {
    int total = SavedMarks.gradedPages(lesson(saved.seed())).size();
    return (double) saved.points() / Math.max(1, total);
  }

  /// Starts to run a variant in the background.
  void startRun(long seed) {
    var _ = find(seed).map(lesson -> runs.start(lesson, seed));
  }

  /// Returns a file's marks.
  ///
  /// @throws IOException if none of the likely variants can be run
  List<Criterion> mark(Marker marker, SeedReadings seeds) throws IOException {
    var marks = best(marker, seeds.likely());
    if (marks.stream().noneMatch(each -> each.status() == Status.WRONG)) {
      return marks;
    }
    var others = inEachVariant(marker, seeds.possible());
    return marks.stream().map(each -> confirmed(each, others)).toList();
  }

  /// Returns the best fit of each answered page in any of the seeds' variants.
  Map<Integer, AnswerFit> fit(AnswersFile answers, List<Long> seeds) throws IOException {
    seeds.forEach(this::startRun);
    var best = new HashMap<Integer, AnswerFit>();
    for (long seed : seeds) {
      var lesson = lesson(seed);
      answers
          .fit(lesson, runs.report(lesson, seed))
          .forEach((page, fit) -> best.merge(page, fit, AnswerFit::max));
    }
    return best;
  }

  /// Returns the given seeds, or else one for each variant, or none if there are too many to try.
  List<Long> orEachVariant(List<Long> possible) throws IOException {
    return possible.isEmpty() ? seedOfEachVariant() : possible;
  }

  private Optional<Lesson> find(long seed) {
    try {
      return Optional.of(lesson(seed));
    } catch (IOException _) {
      return Optional.empty(); // reported when a file of this variant is graded
    }
  }

  private Lesson lesson(long seed) throws IOException {
    var lesson = lessons.get(seed);
    if (lesson == null) {
      lesson = variants.of(seed);
      lessons.put(seed, lesson);
    }
    return lesson;
  }

  private List<Criterion> mark(Marker marker, long seed) throws IOException {
    var lesson = lesson(seed);
    return marker.mark(lesson, runs.report(lesson, seed));
  }

  /// Returns the marks for the seed that fits the file best.
  ///
  /// @throws IOException if none of the seeds' variants can be run
  private List<Criterion> best(Marker marker, List<Long> seeds) throws IOException {
    var results = new ArrayList<List<Criterion>>();
    var failure = new IOException();
    for (long seed : seeds) {
      try {
        results.add(mark(marker, seed));
      } catch (IOException e) {
        failure = e;
      }
    }
    if (results.isEmpty()) {
      throw failure;
    }
    return Collections.max(
        results,
        Comparator.comparingLong(marks -> marks.stream().filter(Criterion::isMet).count()));
  }

  /// Returns the marks for all the given seeds, or for all variants if none is given. Returns empty
  /// if a variant fails or there are too many to try.
  private Optional<List<Criterion>> inEachVariant(Marker marker, List<Long> possible) {
    try {
      var seeds = orEachVariant(possible);
      seeds.forEach(this::startRun);
      var marks = new ArrayList<Criterion>();
      for (long seed : seeds) {
        marks.addAll(mark(marker, seed));
      }
      return seeds.isEmpty() ? Optional.empty() : Optional.of(marks);
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /// Returns one seed for each variant, or none if the variants cannot all be tried.
  private List<Long> seedOfEachVariant() throws IOException {
    var seeds = new LinkedHashMap<Lesson, Long>();
    for (long seed = 0; seed < SAMPLED_SEEDS; seed++) {
      seeds.putIfAbsent(lesson(seed), seed);
    }
    return seeds.size() > MAX_VARIANTS
            || seeds.keySet().stream().anyMatch(VariantRuns::dependsOnSeed)
        ? List.of()
        : List.copyOf(seeds.values());
  }

  /// Keeps a mark of "wrong" only if it is the same in every variant that the student may have had.
  private static Criterion confirmed(Criterion mark, Optional<List<Criterion>> others) {
    var isAlwaysWrong =
        others.isPresent()
            && others.get().stream()
                .filter(other -> other.name().equals(mark.name()))
                .allMatch(other -> other.status() == Status.WRONG);
    return mark.status() != Status.WRONG || isAlwaysWrong
        ? mark
        : Criterion.byHand(mark.name(), TEXTS.get("variant.guessed", mark.comment()));
  }
}
