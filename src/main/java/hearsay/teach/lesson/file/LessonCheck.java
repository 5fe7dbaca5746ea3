package hearsay.teach.lesson.file;

import hearsay.base.concurrent.SerialExecutor;
import hearsay.base.text.Texts;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

/// Validation of a lesson file across its variants.
public final class LessonCheck {
  /// The maximum number of lesson variants to parse. Parsing one variant takes a few milliseconds.
  private static final long MAX_READ = 100;

  /// The maximum number of lesson variants to run. Running one variant starts several clusters.
  private static final long MAX_PLAYED = 24;

  /// The number of lesson variants run in parallel. A lesson run mostly waits and uses little CPU.
  private static final int PARALLEL_RUNS = 6;

  private static final Texts TEXTS = Texts.of(LessonCheck.class, "coverage");
  private static final Texts NOTES = Texts.of(LessonCheck.class, "notes");

  /// The result of checking a lesson file.
  ///
  /// @param coverage a note on how many variants were checked; empty if the check was static and
  ///   covered all variants
  /// @param notes remarks that do not make the lesson invalid
  public record Findings(List<Problem> problems, Optional<String> coverage, List<String> notes) {}

  private LessonCheck() {}

  /// Returns the problems in a lesson file. If `isPlayed` is true, the check also runs the lesson,
  /// which takes a few seconds.
  public static List<Problem> of(Path file, boolean isPlayed) {
    return findings(file, isPlayed).problems();
  }

  public static Findings findings(Path file, boolean isPlayed) {
    String text;
    try {
      text = LessonFile.text(file);
    } catch (IOException unreadable) {
      return new Findings(
          List.of(LessonFile.unreadable(file, unreadable)), Optional.empty(), List.of());
    }
    var name = file.toString();
    var found = read(text, name);
    var first = LessonFile.attempt(text, name, 0);
    long variants = first.variants();
    var notes =
        first
            .result()
            .lesson()
            .map(lesson -> notes(lesson, first.context(), name))
            .orElse(List.of());
    if (isPlayed && found.stream().noneMatch(Problem::isFatal)) {
      var coverage = TEXTS.get("played", name, Math.min(variants, MAX_PLAYED), variants);
      return new Findings(play(text, name), Optional.of(coverage), notes);
    }
    return new Findings(
        found,
        variants > MAX_READ
            ? Optional.of(TEXTS.get("read", name, MAX_READ, variants))
            : Optional.empty(),
        notes);
  }

  /// Names the questions whose answer students can change with their own updates.
  private static List<String> notes(Lesson lesson, ParseContext context, String name) {
    return lesson.pages().stream()
        .dropWhile(page ->
            !page.unlocks().contains(Page.Control.PLUS_MINUS)
                && !page.unlocks().contains(Page.Control.EVERYTHING))
        .map(Page::task)
        .filter(task ->
            task instanceof Page.Task.Question question && question.form().dependsOnUpdates())
        .map(task ->
            NOTES.get("after_updates", name, Integer.toString(context.placeOf(task).line())))
        .toList();
  }

  /// Runs the static checks, which need no cluster.
  static List<Problem> read(String text, String name) {
    var first = LessonFile.attempt(text, name, 0);
    var problems = new LinkedHashSet<>(first.result().problems());
    for (long seed = 1; seed < Math.min(first.variants(), MAX_READ); seed++) {
      problems.addAll(LessonFile.read(text, name, seed).problems());
    }
    return List.copyOf(problems);
  }

  /// Checks a lesson statically and, unless a problem is fatal, runs it in all its scenarios.
  static List<Problem> play(String text, String name) {
    var found = read(text, name);
    if (found.stream().anyMatch(Problem::isFatal)) {
      return found;
    }
    long variants = Math.min(LessonFile.attempt(text, name, 0).variants(), MAX_PLAYED);
    var problems = new LinkedHashSet<>(found);
    for (long first = 0; first < variants; first += PARALLEL_RUNS) {
      var batch =
          LongStream.range(first, Math.min(first + PARALLEL_RUNS, variants))
              .mapToObj(seed -> play(text, name, seed))
              .toList();
      batch.forEach(run -> problems.addAll(run.join()));
    }
    return problems.stream().sorted(Problem.ORDER).toList();
  }

  private static CompletableFuture<List<Problem>> play(String text, String name, long seed) {
    var attempt = LessonFile.attempt(text, name, seed);
    try (var executor = new SerialExecutor("hearsay-lesson-check")) {
      return executor.submit(() -> {
        attempt.lesson().ifPresent(lesson -> new PlayCheck(lesson, attempt.context(), seed).run());
        return attempt.result().problems();
      });
    }
  }
}
