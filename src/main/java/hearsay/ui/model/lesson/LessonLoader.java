package hearsay.ui.model.lesson;

import hearsay.base.text.Texts;
import hearsay.run.Callback;
import hearsay.run.RunController;
import hearsay.story.FileKind;
import hearsay.story.StoryException;
import hearsay.story.StoryFile;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.teach.lesson.file.Problem;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.task.BackgroundWork;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// A background loader for built-in lessons and lesson files. Each load picks a random variant of
/// the lesson unless a seed is set. Application thread only.
final class LessonLoader {
  private static final Texts TEXTS = Texts.of(LessonLoader.class);

  private final BackgroundWork reading = new BackgroundWork();
  private final RunController run;
  private final Consumer<Notice> onError;
  private volatile LongSupplier seeds = System::nanoTime;

  /// The seed with which each lesson was last loaded, by lesson ID.
  private final Map<String, Long> usedSeeds = new HashMap<>();

  LessonLoader(RunController run, Consumer<Notice> onError) {
    this.run = run;
    this.onError = onError;
  }

  void useSeed(long seed) {
    seeds = () -> seed;
  }

  /// Returns the seed that selected this variant. A lesson that was loaded elsewhere must have been
  /// loaded with the seed given to [#useSeed].
  long seedOf(Lesson lesson) {
    return usedSeeds.getOrDefault(lesson.id(), seeds.getAsLong());
  }

  private void remember(Lesson lesson, long seed) {
    usedSeeds.put(lesson.id(), seed);
  }

  /// Loads a built-in lesson as a press, so that later presses see what `found` has done.
  void loadBuiltIn(String id, Consumer<Lesson> found) {
    loadBuiltIn(List.of(id), lessons -> lessons.forEach(found));
    reading.keepOrder(run);
  }

  /// Loads the built-in lessons with the given IDs, and passes them to `found` on a later frame.
  void loadBuiltIn(List<String> ids, Consumer<List<Lesson>> found) {
    long seed = seeds.getAsLong();
    reading.add(
        TEXTS.get("lessons.reading"),
        progress -> {
          var lessons = read(ids, seed);
          return () -> {
            lessons.forEach(lesson -> remember(lesson, seed));
            found.accept(lessons);
          };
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

  /// Loads a lesson file and, if it is valid, passes it to `found` on a later frame.
  void load(Path file, BiConsumer<Lesson, LessonWatch> found) {
    long seed = seeds.getAsLong();
    var watch = new LessonWatch(file, seed);
    reading.add(
        TEXTS.get("lessons.reading.file", file.getFileName()),
        progress -> {
          var read = watch.read();
          return () ->
              read.lesson()
                  .ifPresentOrElse(
                      lesson -> {
                        remember(lesson, seed);
                        found.accept(lesson, watch);
                      },
                      () -> refuse(read.problems()));
        },
        this::failed);
    reading.keepOrder(run);
  }

  private void refuse(List<Problem> problems) {
    onError.accept(
        Notice.warning(
            TEXTS.phrase("lessons.problem", problems.getFirst()),
            problems.size() == 1 ? "" : TEXTS.get("lessons.problems", problems.size())));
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
