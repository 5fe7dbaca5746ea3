package hearsay.teach.lesson.grade;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The seeds with which a student may have taken a lesson. An answer is right if it fits a likely
/// seed, and wrong only if it fits no possible seed.
///
/// @param likely the seeds that the submission suggests, best first
/// @param possible all seeds that the student can have used; empty if any seed is possible
record SeedReadings(List<Long> likely, List<Long> possible) {
  static final SeedReadings NONE = new SeedReadings(List.of(), List.of());

  /// A seed that cannot contain punctuation, markup or a remark.
  private static final Pattern ONE_WORD = Pattern.compile("[\\p{L}\\p{M}\\p{Nd}]+");

  private static final Pattern DECORATION =
      Pattern.compile("^.*-seed[ =]+|(?:\\s{2}|\\t|\\s(?:[(#]|//|-+\\s)).*");

  SeedReadings {
    likely = likely.stream().distinct().toList();
    possible = possible.stream().distinct().toList();
  }

  static SeedReadings of(SavedAnswers saved) {
    return new SeedReadings(List.of(saved.seed()), List.of(saved.seed()));
  }

  /// Returns the readings of a `--seed` value that is known letter for letter.
  static SeedReadings exactly(String seed) {
    long current = StudentSeed.of(seed);
    return new SeedReadings(List.of(current), List.of(current, StudentSeed.legacy(seed)));
  }

  /// Returns the readings of a file's `Seed:` lines. Only a single word rules out other seeds.
  static SeedReadings typed(List<String> lines) {
    if (lines.size() == 1 && ONE_WORD.matcher(lines.getFirst()).matches()) {
      return exactly(lines.getFirst());
    }
    return guessed(
        lines.stream()
            .flatMap(
                line -> Stream.of(TypedText.bare(DECORATION.matcher(line).replaceAll("")), line)));
  }

  /// Returns readings for a student who may have used one of these names, or any other seed.
  static SeedReadings guessed(Stream<String> names) {
    return new SeedReadings(
        names.filter(name -> !name.isEmpty()).map(StudentSeed::of).toList(), List.of());
  }

  boolean isStated() {
    return !likely.isEmpty();
  }
}
