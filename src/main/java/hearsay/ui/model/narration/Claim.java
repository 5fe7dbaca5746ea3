package hearsay.ui.model.narration;

/// One statement in the status bar. A claim holds the facts that it states, so that it can be
/// checked against the snapshot.
public sealed interface Claim permits ClusterClaim, CounterClaim, CartClaim, CustomClaim {
  /// Returns the statement in the current language.
  String text();
}
