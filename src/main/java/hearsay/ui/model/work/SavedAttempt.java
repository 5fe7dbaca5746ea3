package hearsay.ui.model.work;

import static java.util.Objects.requireNonNull;

import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.grade.LessonHash;
import hearsay.teach.lesson.grade.SavedAnswers;
import hearsay.teach.lesson.grade.SavedAnswers.Result;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// An attempt at a lesson as the student left it. It can be scored and handed in without its
/// lesson.
///
/// @param key the ID of a bundled lesson, the absolute path at which a lesson file was opened, or a
///   name [without that path][#withoutPath]
/// @param review the pages that are asked again, counted from 1; empty for the whole lesson
/// @param workedMillis when the student last answered a question or did a task; 0 if never
/// @param pages the pages entered. Unless the attempt is finished, it continues on the last one. An
///   attempt without pages has been withdrawn.
public record SavedAttempt(
    String id,
    String key,
    Version version,
    Seed seed,
    List<Integer> review,
    boolean isFinished,
    long workedMillis,
    List<Page> pages)
    implements Entry {
  /// No absolute path begins like this.
  private static final String NO_PATH = "lesson-file/";

  /// The variant of a lesson that was played.
  ///
  /// @param lesson its ID
  /// @param title by language tag
  /// @param hash its [LessonHash]
  /// @param steps its [LessonHash#withoutWording]; empty if that is unknown
  /// @param text the ID of its [Entry.LessonText]
  public record Version(
      String lesson, Map<String, String> title, String hash, String steps, String text) {
    public Version {
      title = Map.copyOf(title);
    }

    public static Version of(Lesson lesson, Entry.LessonText text) {
      return new Version(
          lesson.id(),
          lesson.title().byLanguage(),
          LessonHash.of(lesson),
          LessonHash.withoutWording(lesson),
          text.id());
    }

    /// Whether a variant is certainly of another lesson. Released settings kept no ID.
    public boolean isOtherThan(Lesson variant) {
      return !steps.isEmpty() && !lesson.equals(variant.id());
    }

    /// Whether a variant is this one, wherever its file is. Its words or its title may have been
    /// corrected. An ID alone is not enough, because copies of a lesson keep it.
    public boolean isSameAs(Lesson variant) {
      return !isOtherThan(variant)
          && fits(variant)
          && (hash.equals(LessonHash.of(variant))
              || variant.title().byLanguage().entrySet().containsAll(title.entrySet()));
    }

    /// Whether a variant asks and does the same, even if in other words.
    boolean fits(Lesson variant) {
      return steps.isEmpty()
          ? hash.equals(LessonHash.of(variant))
          : steps.equals(LessonHash.withoutWording(variant));
    }
  }

  /// What selects a lesson's variant.
  ///
  /// @param isAssigned whether it was given with `--seed`, so that the variant must stay
  /// @param typed that option's text, such as a student's name; may be empty
  public record Seed(long value, boolean isAssigned, String typed) {
    public Seed {
      requireNonNull(typed);
    }

    public static Seed of(long value) {
      return new Seed(value, false, "");
    }

    /// Whether both are the same student's homework, or neither is homework.
    public boolean isSameAssignment(Seed other) {
      return isAssigned == other.isAssigned && (!isAssigned || value == other.value);
    }
  }

  /// The student's work on one page. A value is a list of words, such as the two ends of a link.
  ///
  /// @param work what is handed in
  /// @param answer null if none was given
  /// @param right the correct answer; null until it has been revealed
  /// @param rightOptions the numbers of the correct choices, counted from 1
  public record Page(
      SavedAnswers.Work work,
      @Nullable List<String> answer,
      @Nullable List<String> right,
      List<Integer> rightOptions,
      int hints,
      int moves) {
    public Page {
      requireNonNull(work);
      answer = answer == null ? null : List.copyOf(answer);
      right = right == null ? null : List.copyOf(right);
      rightOptions = List.copyOf(rightOptions);
    }

    private boolean isOwn() {
      return answer != null || work.result() == Result.DONE || work.result() == Result.WRONG;
    }

    private boolean earnsPoint() {
      return work.result().earnsPoint();
    }
  }

  public SavedAttempt {
    requireNonNull(id);
    requireNonNull(key);
    requireNonNull(version);
    requireNonNull(seed);
    review = List.copyOf(review);
    pages = List.copyOf(pages);
  }

  /// Whether a key names a file, and not a bundled lesson.
  public static boolean isFile(String key) {
    return key.contains("/") || key.contains("\\");
  }

  /// Whether a key says where a lesson's file is.
  public static boolean isPath(String key) {
    return isFile(key) && !key.startsWith(NO_PATH);
  }

  public SavedAttempt withKey(String nextKey) {
    return new SavedAttempt(id, nextKey, version, seed, review, isFinished, workedMillis, pages);
  }

  /// Returns this attempt under a key that says nothing about any computer. Until its lesson's file
  /// is opened, it continues with the stored [Entry.LessonText].
  public SavedAttempt withoutPath() {
    return isFile(key)
        ? withKey(NO_PATH + (version.text.isEmpty() ? version.hash : version.text))
        : this;
  }

  public SavedAttempt with(String nextId, long nextWorkedMillis) {
    return new SavedAttempt(
        nextId, key, version, seed, review, isFinished, nextWorkedMillis, pages);
  }

  public SavedAttempt withdrawn() {
    return new SavedAttempt(id, key, version, seed, review, false, 0, List.of());
  }

  @Override
  public boolean hasWork() {
    return workedMillis > 0;
  }

  public boolean isWhole() {
    return review.isEmpty();
  }

  /// Returns the numbers of the student's pages that have a result. The page on which the attempt
  /// continues has one only if it has been answered.
  private IntStream closedPages() {
    return IntStream.rangeClosed(1, pages.size())
        .filter(number -> isWhole() || review.contains(number))
        .filter(number -> isFinished || number < pages.size() || page(number).answer != null);
  }

  IntStream tasks() {
    return closedPages().filter(number -> page(number).work.result() != Result.READ);
  }

  private Page page(int number) {
    return pages.get(number - 1);
  }

  /// Returns the questions that the student has answered, and the tasks done without *Show me* or
  /// *Skip*.
  public List<Integer> ownPages() {
    return tasks().filter(it -> page(it).isOwn()).boxed().toList();
  }

  List<Integer> earnedPages() {
    return tasks().filter(it -> page(it).earnsPoint()).boxed().toList();
  }

  /// Returns the pages with a mistake or help. A hint costs no point, but is help.
  public List<Integer> missedPages() {
    return tasks().filter(it -> !page(it).earnsPoint() || page(it).hints > 0).boxed().toList();
  }

  /// Whether `other` continues this attempt, and so has all of its answers. A lesson file may have
  /// moved in between.
  public boolean isPartOf(SavedAttempt other) {
    return (key.equals(other.key)
            || (isFile(key) && isFile(other.key) && version.lesson.equals(other.version.lesson)))
        && seed.equals(other.seed)
        && review.equals(other.review)
        && (version.hash.equals(other.version.hash)
            || (!version.steps.isEmpty() && version.steps.equals(other.version.steps)))
        && (other.isFinished || !isFinished)
        && other.ownPages().containsAll(ownPages())
        && ownPages().stream().allMatch(it -> isSameAnswer(page(it), other.page(it)));
  }

  private static boolean isSameAnswer(Page one, Page other) {
    return Objects.equals(one.answer, other.answer)
        && (other.earnsPoint() || !one.earnsPoint())
        && one.work.reason().equals(other.work.reason());
  }

  public SavedAnswers answers(String student) {
    var works = new HashMap<Integer, SavedAnswers.Work>();
    closedPages().forEach(number -> works.put(number, page(number).work));
    return new SavedAnswers(
        student, version.lesson, version.hash, version.steps, seed.value, works);
  }
}
