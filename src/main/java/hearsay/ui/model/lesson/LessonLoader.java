package hearsay.ui.model.lesson;

import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.run.Callback;
import hearsay.run.RunController;
import hearsay.story.FileKind;
import hearsay.story.StoryException;
import hearsay.story.StoryFile;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.teach.lesson.file.Problem;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.settings.SavedAttempt.Seed;
import hearsay.ui.model.task.BackgroundWork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A background loader for built-in lessons and lesson files. Application thread only.
final class LessonLoader {
  private static final Texts TEXTS = Texts.of(LessonLoader.class);

  /// One variant of the lesson with a key.
  ///
  /// @param watch the poller of a lesson file; null for a bundled lesson
  record Loaded(String key, Seed seed, Lesson lesson, @Nullable LessonWatch watch) {
    Loaded with(Lesson revised) {
      return new Loaded(key, seed, revised, watch);
    }
  }

  private record Read(LessonFile.Result result, @Nullable LessonWatch watch) {}

  private final BackgroundWork reading = new BackgroundWork();
  private final RunController run;
  private final Consumer<Notice> onError;

  LessonLoader(RunController run, Consumer<Notice> onError) {
    this.run = run;
    this.onError = onError;
  }

  /// Loads the lesson with a key as a press, so that later presses see what `found` has done. If
  /// there is no such valid lesson, this is reported and `otherwise` runs.
  void load(String key, Attempts.Variant variant, Consumer<Loaded> found, Runnable otherwise) {
    reading.add(
        TEXTS.get("lessons.reading"),
        _ -> {
          var first = read(key, variant.seed().value());
          var seed = variant.movesOn() ? Seed.of(first.result.nextSeed()) : variant.seed();
          var read = variant.movesOn() ? read(key, seed.value()) : first;
          var lesson = read.result.lesson();
          if (lesson.isPresent()) {
            return () -> found.accept(new Loaded(key, seed, lesson.get(), read.watch));
          }
          var notice = refusal(key, read.result.problems());
          return () -> {
            notice.ifPresent(onError);
            otherwise.run();
          };
        },
        failure -> {
          failed(failure);
          otherwise.run();
        });
    reading.keepOrder(run);
  }

  private static Read read(String key, long seed) {
    if (Attempts.isFile(key)) {
      var watch = new LessonWatch(Path.of(key), seed);
      return new Read(watch.read(), watch);
    }
    var none = new LessonFile.Result(Optional.empty(), List.of(), seed);
    return new Read(LessonLibrary.open().find(key, seed).orElse(none), null);
  }

  private static Optional<Notice> refusal(String key, List<Problem> problems) {
    if (Attempts.isFile(key) && Files.notExists(Path.of(key))) {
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

  /// Loads the built-in lessons with the given IDs, and passes them to `found` on a later frame.
  void loadBuiltIn(List<String> ids, long seed, Consumer<List<Lesson>> found) {
    reading.add(
        TEXTS.get("lessons.reading"),
        _ -> {
          var lessons = read(ids, seed);
          return () -> found.accept(lessons);
        },
        this::failed);
  }

  private static List<Lesson> read(List<String> ids, long seed) {
    var library = LessonLibrary.open();
    return ids.stream()
        .flatMap(id -> library.find(id, seed).stream())
        .flatMap(read -> read.lesson().stream())
        .toList();
  }

  /// Reads the bundled lectures, and passes their scenes to `found` on a later frame.
  void loadScenes(Consumer<List<LectureScene>> found) {
    reading.add(
        TEXTS.get("lessons.reading"),
        _ -> {
          var scenes = LectureScene.readAll();
          return () -> found.accept(scenes);
        },
        this::failed);
  }

  /// Reads the `title:` of those files that are lectures and have one, and passes them to `found`
  /// on a later frame.
  void loadTitles(List<Path> files, Consumer<Map<Path, String>> found) {
    if (files.isEmpty()) {
      return;
    }
    reading.add(
        TEXTS.get("lessons.reading"),
        _ -> {
          var titles = new HashMap<Path, String>();
          for (var file : files) {
            try {
              if (FileKind.of(file) == FileKind.STORY) {
                titles.put(file, StoryFile.read(file).title());
              }
            } catch (IOException | StoryException _) {
              // Opening the file will report this.
            }
          }
          titles.values().removeIf(String::isEmpty);
          return () -> found.accept(Map.copyOf(titles));
        },
        this::failed);
  }

  private void failed(Throwable failure) {
    onError.accept(
        Notice.warning(
            TEXTS.phrase("lessons.failed", Callback.reason(failure)),
            TEXTS.phrase("lessons.remedy")));
  }

  void onFrame() {
    reading.onFrame();
  }
}
