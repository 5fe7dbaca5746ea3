package hearsay.ui.model.lesson;

import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.LocalizedText;
import hearsay.teach.lesson.grade.LessonHash;
import hearsay.teach.lesson.play.Phase;
import hearsay.teach.lesson.play.Progress;
import hearsay.ui.model.settings.SavedAttempt;
import hearsay.ui.model.settings.SavedAttempt.Seed;
import hearsay.ui.model.settings.UserActivity;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Keeps the attempts at lessons in the settings, and decides which one a lesson continues. A
/// lesson is named by its key: the ID of a bundled lesson, or the absolute path of a file.
/// Application thread only.
///
/// A new attempt takes the place of earlier answers only once it has an answer of its own. Until
/// then, opening the lesson returns to the earlier ones, so that a stray press loses no homework.
public final class Attempts {
  /// A lesson file with a kept attempt.
  public record KeptFile(String key, String title) {}

  /// Why a lesson is being opened.
  enum Way {
    RESUME,
    RETAKE
  }

  /// The variant of a lesson to load.
  ///
  /// @param movesOn whether the variant after that of `seed` is wanted
  record Variant(Seed seed, boolean movesOn) {
    static Variant after(Seed seed) {
      return new Variant(seed, !seed.isAssigned());
    }
  }

  private final UserActivity activity;

  /// The value of `--seed`, if it was given.
  private @Nullable Seed assigned;

  /// What the settings hold of the open attempt.
  private @Nullable SavedAttempt open;

  /// The answers that the open lesson had when it was opened.
  private @Nullable SavedAttempt earlier;

  Attempts(UserActivity activity) {
    this.activity = activity;
  }

  /// Returns the key of a lesson file.
  public static String key(Path file) {
    return file.toAbsolutePath().normalize().toString();
  }

  static boolean isFile(String key) {
    return key.contains("/") || key.contains("\\");
  }

  /// Gives every lesson the variant of this seed, or a random variant if it is null.
  void assign(@Nullable Seed seed) {
    assigned = seed;
  }

  /// Returns the seed for a lesson that has no attempt.
  Seed firstSeed() {
    return seed(System.nanoTime());
  }

  /// Returns the assigned seed, or else `value`.
  Seed seed(long value) {
    return assigned == null ? Seed.of(value) : assigned;
  }

  /// Returns the attempts that this window may continue, the newest first and a damaged one last.
  private Stream<SavedAttempt> all(String key) {
    return activity.attempts().stream()
        .filter(it -> it.key().equals(key))
        .filter(it -> assigned == null || it.isDamaged() || it.seed().isSameAssignment(assigned))
        .sorted(Comparator.comparing(SavedAttempt::isDamaged));
  }

  private Optional<SavedAttempt> withAnswers(String key, Seed seed) {
    return all(key).filter(it -> it.hasOwnWork() && it.seed().isSameAssignment(seed)).findFirst();
  }

  /// Returns the attempt to continue. One that was only presented to its end is not continued, and
  /// a retake continues only an earlier retake that has no answer yet.
  Optional<SavedAttempt> toContinue(String key, Way way) {
    return all(key)
        .findFirst()
        .flatMap(
            newest -> {
              var answered = withAnswers(key, newest.seed());
              var unanswered = Optional.of(newest).filter(it -> !it.hasOwnWork());
              var begun = unanswered.filter(it -> !it.isFinished());
              return switch (way) {
                case RESUME -> answered.or(() -> begun);
                case RETAKE -> begun.filter(it -> answered.isPresent() || it.isDamaged());
              };
            });
  }

  Variant variant(String key, Way way) {
    return toContinue(key, way)
        .filter(it -> !it.isDamaged())
        .map(it -> new Variant(it.seed(), false))
        .or(() -> lastSeed(key).map(Variant::after))
        .orElseGet(() -> new Variant(firstSeed(), false));
  }

  /// Returns the seed of the newest attempt.
  Optional<Seed> lastSeed(String key) {
    return all(key).filter(it -> !it.isDamaged()).findFirst().map(SavedAttempt::seed);
  }

  /// Returns the title of a lesson that has been begun but not finished. It reads no file.
  Optional<String> unfinishedTitle(String key) {
    return toContinue(key, Way.RESUME)
        .filter(it -> !it.isFinished() && !it.isDamaged())
        .map(Attempts::title);
  }

  /// Returns the lesson files that have an attempt, the most recent first. It reads no file.
  public List<KeptFile> files() {
    return activity.attempts().stream()
        .map(SavedAttempt::key)
        .filter(Attempts::isFile)
        .distinct()
        .flatMap(key -> all(key).filter(it -> !it.isDamaged()).limit(1))
        .map(it -> new KeptFile(it.key(), title(it)))
        .toList();
  }

  private static String title(SavedAttempt attempt) {
    var english = attempt.title().getOrDefault(LocalizedText.ENGLISH, attempt.key());
    return attempt.title().getOrDefault(Lessons.language(), english);
  }

  /// Returns the checkpoint of an attempt, or drops the attempt if it does not fit the lesson.
  Optional<Progress> restore(SavedAttempt saved, Lesson lesson) {
    var checkpoint = SavedPages.read(saved, lesson);
    if (checkpoint.isEmpty()) {
      activity.removeAttempt(saved);
    }
    return checkpoint;
  }

  /// Notes that a lesson has been opened, and returns whether it has earlier answers.
  boolean begin(String key, Seed seed, @Nullable SavedAttempt continued) {
    open = continued;
    earlier = withAnswers(key, seed).orElse(null);
    return earlier != null;
  }

  /// What the settings hold of the open attempt.
  Optional<SavedAttempt> open() {
    return Optional.ofNullable(open);
  }

  /// Stores the open attempt as the newest.
  void keep(String key, Seed seed, Lesson lesson, Progress checkpoint) {
    var next =
        new SavedAttempt(
            key,
            lesson.title().byLanguage(),
            seed,
            LessonHash.of(lesson),
            checkpoint.phase() == Phase.FINISHED,
            checkpoint.hasOwnWork(lesson),
            checkpoint.visits().stream().map(SavedPages::of).toList());
    if (!next.equals(open)) {
      open = next;
      activity.addAttempt(next);
    }
  }

  /// Takes back an attempt in which a class votes, because it is nobody's. One in which somebody
  /// has answered stays as it was before the vote.
  void withdraw() {
    var shown = open;
    if (shown != null && shown.pages().stream().allMatch(page -> page.answer() == null)) {
      open = null;
      activity.removeAttempt(shown);
      Optional.ofNullable(earlier).ifPresent(activity::addAttempt);
    }
  }

  void forget() {
    open = null;
    earlier = null;
    if (assigned != null && !assigned.typed().isEmpty()) {
      assigned = null; // it names the student
    }
    activity.attempts().forEach(activity::removeAttempt);
  }
}
