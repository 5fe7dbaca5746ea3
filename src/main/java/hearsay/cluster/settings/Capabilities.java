package hearsay.cluster.settings;

import hearsay.base.text.StoredTextTranslator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// An engine's name, optional features and options. The UI hides unsupported features.
///
/// @param name display name with version, such as "Pekko 1.7.1"
/// @param cutDescription user-facing explanation of how the engine cuts a link
public record Capabilities(
    String name, String cutDescription, Set<Capability> supported, List<EngineOption> options) {
  public static final Capabilities BUILT_IN =
      new Capabilities(
          "Hearsay",
          "cutting a link closes its sockets",
          EnumSet.allOf(Capability.class),
          List.of());

  private static final StoredTextTranslator TRANSLATOR =
      StoredTextTranslator.of(Capabilities.class, "engines");

  public Capabilities {
    supported = Set.copyOf(supported);
    options = List.copyOf(options);
  }

  /// Returns a localised explanation of how the engine cuts a link.
  @Override
  public String cutDescription() {
    return TRANSLATOR.translate(cutDescription);
  }

  public boolean isBuiltIn() {
    return name.equals(BUILT_IN.name);
  }

  /// Returns a copy restricted to the features that both this engine and `other` support.
  public Capabilities intersect(Capabilities other) {
    var both = new HashSet<>(supported);
    both.retainAll(other.supported);
    return new Capabilities(name, cutDescription, both, options);
  }
}
