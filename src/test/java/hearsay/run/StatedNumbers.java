package hearsay.run;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Ticks off the numbers in a text as they are checked. Names such as `n1`, formulas such as `n²`
/// and web addresses contain no number.
final class StatedNumbers {
  private static final List<String> WORDS =
      List.of("zero one two three four five six seven eight nine ten eleven twelve".split(" ", -1));
  private static final String CHECKABLE =
      "([−-]?\\b\\d+(?:[.,]\\d+)*+|\\b(?i:" + String.join("|", WORDS) + ")\\b)";

  /// The further words cannot be checked, so a text must use digits for them.
  private static final Pattern ANY =
      Pattern.compile(
          CHECKABLE
              + "|(?i)\\b(\\w+teen|(twen|thir|for|fif|six|seven|eigh|nine)ty|dozen|hundred|thousand"
              + "|[mb]illion|twice|half|third|quarter|(four|fif|six|seven|eigh|nin|ten)th)s?\\b");

  private String left;

  StatedNumbers(String text) {
    left = text.replaceAll("https://\\S+", "");
  }

  /// Checks the first unchecked place where the text has the phrase, with a number for each `#`.
  /// Each actual value is rounded to as many decimals as the text gives.
  void check(String phrase, Number... actual) {
    assertThat(phrase).doesNotContainPattern(ANY);
    var pattern = Stream.of(phrase.split("#", -1)).map(Pattern::quote).collect(joining(CHECKABLE));
    var match = Pattern.compile(pattern).matcher(left);
    assertThat(match.find()).as("'%s' occurs in:%n%s", phrase, left).isTrue();
    assertThat(actual).as(phrase).hasSize(match.groupCount());
    for (int i = 0; i < actual.length; i++) {
      var stated = parse(match.group(i + 1));
      var exact = new BigDecimal(actual[i].toString());
      assertThat(exact.setScale(stated.scale(), RoundingMode.HALF_UP))
          .as(match.group())
          .isEqualByComparingTo(stated);
    }
    left = left.substring(0, match.start()) + phrase + left.substring(match.end());
  }

  List<String> uncheckedLines() {
    return left.lines().filter(ANY.asPredicate()).toList();
  }

  private static BigDecimal parse(String number) {
    int word = WORDS.indexOf(number.toLowerCase(Locale.ROOT));
    return word >= 0
        ? BigDecimal.valueOf(word)
        : new BigDecimal(number.replace('−', '-').replace(",", ""));
  }
}
