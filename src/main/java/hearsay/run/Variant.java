package hearsay.run;

import hearsay.cluster.ClusterFactory;
import hearsay.cluster.settings.ClusterSettings;
import java.util.Optional;

/// The one respect in which the other cluster of a comparison differs from the main one.
public interface Variant {
  /// Whether a main cluster with this setup can be compared in this respect.
  boolean suits(ClusterSettings setup);

  ClusterSettings mainSettings(ClusterSettings setup);

  ClusterSettings otherSettings(ClusterSettings setup);

  /// The other cluster's engine; empty if both use the same one.
  Optional<ClusterFactory> otherEngine();
}
