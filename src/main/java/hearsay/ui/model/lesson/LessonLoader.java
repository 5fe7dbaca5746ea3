package hearsay.ui.model.lesson;

import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.run.Callback;
import hearsay.run.RunController;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.ui.model.lesson.Attempts.Start;
import hearsay.ui.model.lesson.Attempts.Variants;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.task.BackgroundWork;
import hearsay.ui.model.work.SavedAttempt;
import hearsay.ui.model.work.SavedAttempt.Seed;
import hearsay.ui.model.work.StudentWork;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A background loader for built-in lessons and lesson files. Application thread only.
final class LessonLoader {
  private static final Texts TEXTS = Texts.of(LessonLoader.class);

  /// One variant of the lesson with a key, and where it begins.
  ///
  /// @param text its YAML; empty for a lesson that was passed in, and so has no other variants
  /// @param watch the poller of a lesson file; null if there is none to follow
  record Loaded(String key, Start start, Lesson lesson, String text, @Nullable LessonWatch watch) {
    Seed seed() {
      return start.seed();
    }

    Loaded from(Start next) {
      return new Loaded(key, next, lesson, text, watch);
    }
  }

  private final BackgroundWork reading = new BackgroundWork();
  private final RunController run;
  private final StudentWork work;
  private final Consumer<Notice> onError;

  LessonLoader(RunController run, StudentWork work, Consumer<Notice> onError) {
    this.run = run;
    this.work = work;
    this.onError = onError;
  }

  /// Loads the lesson with a key as a press, so that later presses see what `found` has done. If
  /// there is no such valid lesson, this is reported and `otherwise` runs.
  ///
  /// @param choice runs in the background
  void load(
      String key,
      Attempts attempts,
      BiFunction<Attempts, Variants, Start> choice,
      Consumer<Loaded> found,
      Runnable otherwise) {
    press(
        _ -> {
          var variants = attempts.variants(key);
          var displaced = attempts.displaced(key, variants);
          var start = choice.apply(attempts.seenBy(key, variants), variants);
          var read = variants.apply(start.seed().value());
          var watch = watch(key, start.seed());
          if (read.lesson().isPresent()) {
            return () -> {
              work.addAll(displaced);
              found.accept(new Loaded(key, start, read.lesson().get(), read.text(), watch));
            };
          }
          var notice = refusal(key, read);
          return () -> {
            notice.ifPresent(onError);
            otherwise.run();
          };
        },
        otherwise);
  }

  /// Like [#load], for an attempt and the YAML with which it was made.
  void loadEarlier(SavedAttempt attempt, String text, Consumer<Loaded> found) {
    press(
        _ -> {
          var read = LessonFile.read(text, attempt.key(), attempt.seed().value());
          var start = Attempts.continuing(attempt, _ -> read).orElseThrow();
          var lesson = read.lesson().orElseThrow();
          return () -> found.accept(new Loaded(attempt.key(), start, lesson, text, null));
        },
        () -> {});
  }

  private void press(BackgroundWork.Task task, Runnable otherwise) {
    reading.add(
        TEXTS.get("lessons.reading"),
        task,
        failure -> {
          onError.accept(failed(failure));
          otherwise.run();
        });
    reading.keepOrder(run);
  }

  static @Nullable LessonWatch watch(String key, Seed seed) {
    return SavedAttempt.isPath(key) ? new LessonWatch(Path.of(key), seed.value()).stamped() : null;
  }

  private static Optional<Notice> refusal(String key, LessonFile.Result read) {
    if (SavedAttempt.isFile(key) && !SavedAttempt.isPath(key) && read.text().isEmpty()) {
      return Optional.empty(); // released settings kept no copy of the lesson
    }
    var problems = read.problems();
    if (SavedAttempt.isPath(key) && Files.notExists(Path.of(key))) {
      return Optional.of(
          Notice.warning(
              TEXTS.phrase("lesson.gone", new ProcessNames.Verbatim(key)),
              TEXTS.phrase("lesson.gone.remedy")));
    }
    var more = problems.size() == 1 ? "" : TEXTS.get("lessons.problems", problems.size());
    return problems.stream()
        .findFirst()
        .map(first -> Notice.warning(TEXTS.phrase("lessons.problem", first), more));
  }

  static Notice failed(Throwable failure) {
    return Notice.warning(
        TEXTS.phrase("lessons.failed", Callback.reason(failure)), TEXTS.phrase("lessons.remedy"));
  }

  void onFrame() {
    reading.onFrame();
  }
}
