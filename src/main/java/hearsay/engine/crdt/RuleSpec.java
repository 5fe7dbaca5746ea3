package hearsay.engine.crdt;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What a constant of [Rule] states about itself. The methods of [Rule] explain each part.
final class RuleSpec {
  enum Trait {
    CUSTOM,
    TIMESTAMPS,
    DEPENDS_ON_ARRIVAL,
    NO_ANTI_ENTROPY,
    NO_STATE_MESSAGES,
    NO_REMOVE
  }

  final String keyword;
  final RuleFamily family;
  final DataType type;
  final Set<Feature> features = EnumSet.noneOf(Feature.class);
  final Set<Trait> traits = EnumSet.noneOf(Trait.class);
  int wireCode = -1;
  @Nullable DeliveryOrder order;

  RuleSpec(String keyword, RuleFamily family, DataType type) {
    this.keyword = keyword;
    this.family = family;
    this.type = type;
  }

  static RuleSpec counter(String keyword, DataType type) {
    return new RuleSpec(keyword, RuleFamily.STATE_COUNTER, type);
  }

  static RuleSpec cart(String keyword, int wireCode) {
    var spec = new RuleSpec(keyword, RuleFamily.CART, DataType.CART);
    spec.wireCode = wireCode;
    return spec;
  }

  static RuleSpec operations(String keyword, DeliveryOrder order) {
    var spec = new RuleSpec(keyword, RuleFamily.OPERATION_COUNTER, DataType.PN);
    spec.order = order;
    return spec.with(Trait.NO_STATE_MESSAGES);
  }

  RuleSpec supporting(Feature... more) {
    Collections.addAll(features, more);
    return this;
  }

  RuleSpec with(Trait... more) {
    Collections.addAll(traits, more);
    return this;
  }
}
