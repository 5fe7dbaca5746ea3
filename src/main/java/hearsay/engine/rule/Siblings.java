package hearsay.engine.rule;

import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Update;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;

/// A multi-value register, which keeps concurrent carts side by side and shows their union
/// (DeCandia et al.: "Dynamo", 2007, section 4.4). No add is lost, but a removed item comes back if
/// a concurrent cart still contains it.
final class Siblings implements MergeRule<Set<Siblings.Version>, CartView> {
  record Version(Set<Item> items, VersionVector vector) {}

  /// The order in which siblings are shown. It has no effect on merging.
  static final Comparator<Version> ORDER =
      Comparator.comparing(Version::vector, VersionVector::compareForDisplay)
          .thenComparing(version -> Item.setOf(version.items()).toString());

  @Override
  public Set<Version> empty() {
    return Set.of();
  }

  /// A write edits the union. Its vector dominates all siblings here, so it replaces them.
  @Override
  public Set<Version> apply(Set<Version> siblings, Update update) {
    var seen = VersionVector.EMPTY;
    for (var sibling : siblings) {
      seen = seen.merge(sibling.vector());
    }
    var items = Carts.edit(union(siblings), update.operation());
    return Set.of(new Version(items, seen.with(update.replica(), update.number())));
  }

  /// Keeps the versions that no other version dominates.
  @Override
  public Set<Version> merge(Set<Version> own, Set<Version> other) {
    var all = new HashSet<>(own);
    all.addAll(other);
    var kept = new HashSet<>(all);
    kept.removeIf(old -> all.stream().anyMatch(newer -> newer.vector().dominates(old.vector())));
    return Set.copyOf(kept);
  }

  @Override
  public CartView value(Set<Version> siblings) {
    var shown =
        siblings.stream()
            .sorted(ORDER)
            .map(sibling -> new Basis.Sibling(sibling.items(), sibling.vector().entries()));
    return new CartView(union(siblings), new Basis.Siblings(shown.toList()));
  }

  private static Set<Item> union(Set<Version> siblings) {
    return Item.setOf(siblings.stream().flatMap(sibling -> sibling.items().stream()).toList());
  }
}
