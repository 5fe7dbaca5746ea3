package hearsay.journal.description;

import hearsay.base.text.Printable;
import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.journal.event.CartNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.ExpectedCart;
import java.math.BigInteger;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A state of a user's own rule, whether counter or cart, as the views describe it.
///
/// @param value the number or the items that the rule shows
/// @param expected the total or the expected cart of the updates that the state has seen
/// @param isWrong whether these two differ, even if their texts are rounded to the same
/// @param text the state as the rule prints it, of any length and with any characters
/// @param payload equal for exactly the states that the rule finds equal
public record CustomState(
    String value, String expected, boolean isWrong, String text, String payload) {
  private static final Pattern SPACE = Pattern.compile("[\\s\\v]+");

  /// Returns nothing for a state of a built-in rule.
  public static Optional<CustomState> of(
      ClusterSnapshot snapshot, ReplicaState state, Function<BigInteger, String> format) {
    return switch (state) {
      case PnCounter _, VersionedCounter _ -> Optional.empty();
      case CustomCounterState counter -> {
        var total = counter.history().value();
        yield Optional.of(
            new CustomState(
                format.apply(counter.value()),
                format.apply(total),
                !total.equals(counter.value()),
                counter.text(),
                counter.payload()));
      }
      case CartState cart ->
          switch (cart.view().basis()) {
            case Basis.None _, Basis.Timestamp _, Basis.Siblings _, Basis.Dots _ ->
                Optional.empty();
            case Basis.Printed(var text) -> {
              var expected = ExpectedCart.compare(snapshot, cart);
              yield Optional.of(
                  new CustomState(
                      CartNames.items(cart.items()),
                      CartNames.items(expected.items()),
                      !expected.isMet(),
                      text,
                      cart.payload()));
            }
          };
    };
  }

  /// Returns a state's text on one line that is safe to display.
  public static String line(String text) {
    return Printable.line(SPACE.matcher(text).replaceAll(" ").strip());
  }

  /// Like [#line(String)], but ends in an ellipsis if it has more than `most` characters.
  public static String line(String text, int most) {
    var line = line(text);
    return line.codePointCount(0, line.length()) <= most
        ? line
        : line.substring(0, line.offsetByCodePoints(0, most - 1)) + "…";
  }

  /// Returns a state's whole text with its line breaks, safe to display.
  public static String lines(String text) {
    return text.lines()
        .map(line -> Printable.line(line.replace("\t", "    ")))
        .collect(Collectors.joining("\n"));
  }
}
