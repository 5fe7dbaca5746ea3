package hearsay.ui.model.settings;

import static hearsay.ui.model.settings.LabSettings.check;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An attempt at a lesson as the student left it.
///
/// @param key the ID of a bundled lesson, or the absolute path of a lesson file
/// @param title the lesson's title by language tag
/// @param hash the hash of the variant that was played; empty if the stored attempt was damaged
/// @param hasOwnWork whether the student has answered a question or done a task
/// @param pages the pages entered. Unless the attempt is finished, it continues on the last one.
public record SavedAttempt(
    String key,
    Map<String, String> title,
    Seed seed,
    String hash,
    boolean isFinished,
    boolean hasOwnWork,
    List<Page> pages) {
  static final int MAX_KEPT = 100;

  /// The room for all attempts. A settings file of more than 1 MiB would not be read.
  private static final int MAX_BYTES = 600_000;

  /// Upper limits for the JSON of an attempt or a page without its texts, and of one character.
  private static final int FRAME_BYTES = 300;

  private static final int CHAR_BYTES = 6;

  /// What selects a lesson's variant.
  ///
  /// @param isAssigned whether it was given with `--seed`, so that the variant must stay
  /// @param typed that option's text, such as a student's name; may be empty
  public record Seed(long value, boolean isAssigned, String typed) {
    public Seed {
      check(typed != null, "typed is required");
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
  /// @param answer null if none was given
  /// @param right the correct answer; null until it has been revealed
  /// @param rightOptions the numbers of the correct choices, counted from 1
  public record Page(
      @Nullable List<String> answer,
      String reason,
      @Nullable List<String> right,
      List<Integer> rightOptions,
      int hints,
      int moves,
      boolean isSolutionShown,
      boolean isSkipped) {
    /// A pasted text must not fill the settings file.
    private static final int MAX_REASON_CHARS = 2_000;

    public Page {
      answer = answer == null ? null : List.copyOf(answer);
      right = right == null ? null : List.copyOf(right);
      rightOptions = List.copyOf(rightOptions);
      check(hints >= 0 && moves >= 0, "hints and moves must not be negative");
      if (reason.length() > MAX_REASON_CHARS) {
        boolean splitsPair = Character.isLowSurrogate(reason.charAt(MAX_REASON_CHARS));
        reason = reason.substring(0, MAX_REASON_CHARS - (splitsPair ? 1 : 0));
      }
    }

    private long maxBytes() {
      var words = Stream.of(answer, right, rightOptions, List.of(reason));
      return FRAME_BYTES + maxBytesOf(words.filter(Objects::nonNull).flatMap(List::stream));
    }
  }

  public SavedAttempt {
    check(key != null && seed != null && hash != null, "key, seed and hash are required");
    title = Map.copyOf(title);
    pages = List.copyOf(pages);
  }

  /// Stands for an attempt that could not be read, so that its lesson can say so when it is opened.
  static SavedAttempt damaged(String key) {
    return new SavedAttempt(key, Map.of(), Seed.of(0), "", false, false, List.of());
  }

  @JsonIgnore
  public boolean isDamaged() {
    return hash.isEmpty();
  }

  /// Whether both are attempts at the same lesson and for the same assignment, if any.
  public boolean isSameTask(SavedAttempt other) {
    return key.equals(other.key) && seed.isSameAssignment(other.seed);
  }

  /// Returns the attempts that are kept, of a list that has the newest first. An attempt replaces
  /// earlier ones at the same task, but it replaces a student's work only once it has some of its
  /// own. The oldest go when there is no more room.
  static List<SavedAttempt> kept(List<SavedAttempt> attempts) {
    var kept = new ArrayList<SavedAttempt>();
    long room = MAX_BYTES;
    for (var attempt : attempts) {
      boolean isReplaced =
          kept.stream()
              .anyMatch(it -> it.isSameTask(attempt) && (it.hasOwnWork || !attempt.hasOwnWork));
      long bytes = attempt.maxBytes();
      if (!isReplaced && kept.size() < MAX_KEPT && bytes <= room) {
        kept.add(attempt);
        room -= bytes;
      }
    }
    return List.copyOf(kept);
  }

  private long maxBytes() {
    var texts = Stream.concat(Stream.of(key, hash, seed.typed), title.entrySet().stream());
    return FRAME_BYTES + maxBytesOf(texts) + pages.stream().mapToLong(Page::maxBytes).sum();
  }

  private static long maxBytesOf(Stream<?> values) {
    return values.mapToLong(it -> CHAR_BYTES * (it.toString().length() + 2L)).sum();
  }
}
