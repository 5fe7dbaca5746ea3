package hearsay.ui.model.setup;

import hearsay.base.text.Phrase;
import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.node.InjectedBug;
import hearsay.ui.model.setup.ComparisonVariant.Aspect;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Two setups on which the same steps are played, one after the other.
record SetupChange(ClusterSettings before, ClusterSettings after) {
  private static final Texts TEXTS = Texts.of(SetupChange.class);
  private static final List<Function<ClusterSettings, String>> ASPECTS =
      List.of(
          Aspect.RULE::text,
          it -> TEXTS.get(it.isLogged() ? "difference.log" : "difference.no_log"),
          Aspect.CONSISTENCY::text,
          Aspect.GOSSIP::text);

  /// Returns the new setup.
  ///
  /// @throws IllegalArgumentException if no steps of the old one suit it, with the reason
  ClusterSettings checked() {
    boolean wasCounter = before.rule().type().isCounter();
    if (wasCounter != after.rule().type().isCounter()) {
      throw new IllegalArgumentException(TEXTS.get("choice.type", wasCounter ? 1 : 0));
    }
    if (before.nodes() != after.nodes()) {
      throw new IllegalArgumentException(TEXTS.get("nodes.most", "" + after.rule().maxNodes()));
    }
    return after;
  }

  /// Says what differs.
  Phrase description() {
    return TEXTS.phrase("choice.varied", differences(after), differences(before));
  }

  private String differences(ClusterSettings setup) {
    return ASPECTS.stream()
        .filter(it -> !it.apply(before).equals(it.apply(after)))
        .map(it -> it.apply(setup))
        .collect(Collectors.joining(" · "));
  }

  /// The comparison that shows the old setup beside the new one, if there is one.
  Optional<ComparisonVariant> comparison() {
    var variant =
        before.rule() == after.rule() && before.bug() == after.bug()
            ? ComparisonVariant.ofOtherLog()
            : before.bug() == InjectedBug.NONE
                ? ComparisonVariant.of(before.rule())
                : ComparisonVariant.of(before.bug());
    return Optional.of(variant).filter(it -> !before.rule().isCustom() && it.suits(after));
  }
}
