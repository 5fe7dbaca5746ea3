package hearsay.teach.lesson.grade;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A lenient parser for integers that students type in the application or in answers files.
public final class TypedNumber {
  /// Matches an integer. A separator followed by exactly three digits is a thousands separator.
  private static final Pattern NUMBER =
      Pattern.compile(
          "(?<sign>[-+]?) ?(?<digits>\\p{Nd}{1,30}"
              + "|[1-9]\\d{0,2}(?<separator>[,. '])\\d{3}(?:\\k<separator>\\d{3}){0,8})"
              + "(?:[.,]00?)?");

  private static final List<List<String>> WORDS =
      Stream.of(
              "zero one two three four five six seven eight nine ten",
              "null eins zwei drei vier fünf sechs sieben acht neun zehn",
              "sıfır bir iki üç dört beş altı yedi sekiz dokuz on")
          .map(words -> List.of(TypedText.fold(words).split(" ")))
          .toList();

  private TypedNumber() {}

  /// Parses an integer written in a form such as `1200`, `+1,200`, `1.200`, `1 200`, `−3`, `4.0` or
  /// `four`. The result is empty if the text is not recognised.
  public static Optional<BigInteger> parse(String typed) {
    var text = TypedText.bare(typed);
    var number = NUMBER.matcher(text);
    if (number.matches()) {
      var digits = number.group("digits").replaceAll("\\P{Nd}", "");
      return Optional.of(new BigInteger(number.group("sign") + digits));
    }
    return WORDS.stream()
        .filter(words -> words.contains(text))
        .map(words -> BigInteger.valueOf(words.indexOf(text)))
        .findFirst();
  }
}
