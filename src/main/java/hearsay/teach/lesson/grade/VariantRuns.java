package hearsay.teach.lesson.grade;

import hearsay.base.concurrent.SerialExecutor;
import hearsay.base.text.Texts;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.play.LessonRun;
import hearsay.teach.lesson.play.RunReport;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/// Runs lesson variants in parallel and caches their answer keys. Not thread-safe.
final class VariantRuns implements AutoCloseable {
  private static final Texts TEXTS = Texts.of(VariantRuns.class);
  private static final int PARALLEL_RUNS = 6;

  private record Key(Lesson lesson, long seed) {}

  private final List<SerialExecutor> queues =
      Stream.generate(() -> new SerialExecutor("hearsay-homework")).limit(PARALLEL_RUNS).toList();
  private final Map<Key, CompletableFuture<RunReport>> reports = new HashMap<>();

  /// Whether the lesson uses a random topology. Such a topology can differ between two seeds even
  /// if both select the same lesson variant.
  static boolean dependsOnSeed(Lesson lesson) {
    return lesson.setup().topology() == Topology.RANDOM
        || lesson.pages().stream()
            .flatMap(Page::commands)
            .anyMatch(new Step.Rewire(Topology.RANDOM)::equals);
  }

  CompletableFuture<RunReport> start(Lesson lesson, long seed) {
    return reports.computeIfAbsent(
        new Key(lesson, dependsOnSeed(lesson) ? seed : 1),
        key ->
            queues
                .get(reports.size() % PARALLEL_RUNS)
                .submit(() -> LessonRun.play(lesson, key.seed())));
  }

  /// Runs the lesson variant, unless its result is cached, and waits for the report.
  ///
  /// @throws IOException if the variant cannot be played or its own solution fails
  RunReport report(Lesson lesson, long seed) throws IOException {
    var run = start(lesson, seed);
    try {
      if (!run.join().isSuccess()) {
        throw new IOException(TEXTS.get("variant.fails", Long.toString(seed)));
      }
      return run.join();
    } catch (CompletionException e) {
      throw new IOException(run.exceptionNow().getMessage(), e);
    }
  }

  @Override
  public void close() {
    queues.forEach(SerialExecutor::close);
  }
}
