package hearsay.verify.rule;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Update;
import hearsay.engine.rule.MergeRule;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class GrowOnlyMeaningTest {
  /// A cart that ignores removes.
  private static final class Union implements MergeRule<Set<Item>, CartView> {
    @Override
    public Set<Item> empty() {
      return Set.of();
    }

    @Override
    public Set<Item> apply(Set<Item> state, Update update) {
      return update.operation() instanceof Operation.Add(var item)
          ? merge(state, Set.of(item))
          : state;
    }

    @Override
    public Set<Item> merge(Set<Item> own, Set<Item> other) {
      return Item.setOf(Stream.concat(own.stream(), other.stream()).toList());
    }

    @Override
    public CartView value(Set<Item> state) {
      return new CartView(state, new Basis.None());
    }
  }

  @Test
  void onlyACartWithARemoveMustLetItemsGo() {
    assertThat(search(Meaning.GROW_ONLY_CART).finding()).isEmpty();
    assertThat(search(Meaning.CART).finding()).isPresent();
  }

  private static SearchResult search(Meaning meaning) {
    var subject = Subject.ofCart(new Union(), meaning, String::valueOf);
    return StorySearch.run(subject, Property.ALL, _ -> {});
  }
}
