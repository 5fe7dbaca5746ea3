package hearsay.verify.rule;

import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Rule;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;

/// Stories with the cart that n1 and n2 end with under each rule.
final class ClassroomStories {
  /// The story, then the carts under last writer wins, siblings and the OR-Set.
  private static final String TABLE =
      """
      n1+milk n2+eggs                                    | eggs      | eggs milk | eggs milk
      n1+milk n1>n2 n1-milk n2+eggs                      | eggs milk | eggs milk | eggs
      n1+milk n1>n2 n2+milk n1-milk                      | -         | milk      | milk
      n2+milk n1+milk n1-milk                            | -         | milk      | milk
      n1+milk n1-milk n1+milk                            | milk      | milk      | milk
      n1+milk n1>n2 n1-milk                              | -         | -         | -
      n1+milk n1>n2 n1-milk n2-milk                      | -         | -         | -
      n1+milk n2+milk n1>n3 n1-milk n2>n1 n2-milk n3>n1  | -         | -         | -
      """;

  private ClassroomStories() {}

  /// Returns the rule, the story, the cart shown and the expected cart, which is the OR-Set's.
  static Stream<Arguments> all() {
    return TABLE.lines().map(line -> line.split(" *\\| ", -1)).flatMap(ClassroomStories::row);
  }

  private static Stream<Arguments> row(String[] cells) {
    var story = cells[0] + " n1>n2 n2>n1";
    return IntStream.range(0, Rule.CARTS.size())
        .mapToObj(i -> Arguments.of(Rule.CARTS.get(i), story, cart(cells[i + 1]), cart(cells[3])));
  }

  private static Set<Item> cart(String cell) {
    return Item.setOf(Stream.of(Item.values()).filter(it -> cell.contains(it.keyword())).toList());
  }
}
