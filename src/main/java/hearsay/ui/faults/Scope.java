package hearsay.ui.faults;

import hearsay.base.text.Texts;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The set of links to which a fault change applies.
enum Scope {
  ONE_WAY,
  BOTH_WAYS,
  ALL;

  private static final Texts TEXTS = Texts.of(Scope.class);

  /// Returns the links from `present` that are in this scope. `chosen` is the selected link, or
  /// null.
  Set<Link> links(@Nullable Link chosen, Collection<Link> present) {
    var wanted =
        switch (this) {
          case ONE_WAY -> chosen == null ? Set.<Link>of() : Set.of(chosen);
          case BOTH_WAYS -> chosen == null ? Set.<Link>of() : Set.of(chosen, chosen.reversed());
          case ALL -> Set.copyOf(present);
        };
    return wanted.stream().filter(present::contains).collect(Collectors.toUnmodifiableSet());
  }

  String text(@Nullable Link chosen) {
    return switch (this) {
      case ONE_WAY -> chosen == null ? TEXTS.get("scope.one_way") : chosen.toString();
      case BOTH_WAYS ->
          chosen == null ? TEXTS.get("scope.both_ways") : NodeNames.undirected(chosen);
      case ALL -> TEXTS.get("scope.all");
    };
  }
}
