package hearsay.engine.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.engine.rule.CartRules;
import hearsay.fuzz.FuzzedReader;
import java.util.List;
import java.util.Random;

/// The payload of a cart, under each built-in rule. An accepted payload must survive a merge.
public final class FuzzedPayloads implements FuzzedReader {
  @Override
  public boolean accepts(byte[] bytes) {
    var payload = new String(bytes, UTF_8);
    return !Rule.CARTS.stream().filter(rule -> accepts(rule, payload)).toList().isEmpty();
  }

  private static boolean accepts(Rule chosen, String payload) {
    var rule = CartRules.of(chosen);
    try {
      var _ = rule.value(payload);
    } catch (IllegalArgumentException malformed) {
      return false;
    }
    assertThat(rule.merge(payload, payload)).isEqualTo(payload);
    assertThat(rule.merge(rule.empty(), payload)).isEqualTo(payload);
    return true;
  }

  @Override
  public List<byte[]> examples() {
    var random = new Random(1);
    return Rule.CARTS.stream()
        .map(rule -> CartSamples.of(rule, 3, random).payload().getBytes(UTF_8))
        .toList();
  }
}
