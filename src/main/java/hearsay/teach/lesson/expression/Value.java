package hearsay.teach.lesson.expression;

import hearsay.engine.crdt.Item;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.math.BigInteger;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The result of an expression, or a student's prediction.
public sealed interface Value {
  record Bool(boolean isTrue) implements Value {}

  record Count(BigInteger number) implements Value {}

  /// A reference to a node by name, where an empty name means "no node".
  record Node(String name) implements Value {}

  /// A link without a direction, where two empty node names mean "no link".
  record UndirectedLink(Link link) implements Value {
    public UndirectedLink {
      link = link.undirected();
    }
  }

  record Nodes(Set<String> names) implements Value {
    public Nodes {
      names = Set.copyOf(names);
    }
  }

  /// An item, as an argument of a function.
  record OneItem(Item item) implements Value {}

  /// The contents of a cart.
  record Cart(Set<Item> items) implements Value {
    public Cart {
      items = Item.setOf(items);
    }
  }

  /// A vector timestamp or a version vector, with one entry for each of n1, n2 and so on.
  record Vector(List<Long> entries) implements Value {
    public Vector {
      entries = List.copyOf(entries);
    }

    /// Returns the number of entries in a cluster's vectors, which is its highest node number.
    public static int sizeIn(ClusterSnapshot cluster) {
      return cluster.nodes().keySet().stream()
          .filter(name -> name.matches("n[1-9][0-9]{0,3}"))
          .mapToInt(name -> Integer.parseInt(name.substring(1)))
          .max()
          .orElse(0);
    }
  }

  /// An ordering of a question's options, which are numbered from 1.
  record Ranking(List<Integer> options) implements Value {
    public Ranking {
      options = List.copyOf(options);
    }
  }

  default Type type() {
    return switch (this) {
      case Bool _ -> Type.TRUTH;
      case Count _ -> Type.COUNT;
      case Node _ -> Type.NODE;
      case UndirectedLink _ -> Type.LINK;
      case Nodes _ -> Type.NODES;
      case Ranking _ -> Type.RANKING;
      case OneItem _ -> Type.ITEM;
      case Cart _ -> Type.CART;
      case Vector _ -> Type.VECTOR;
    };
  }

  /// Formats the value for display, with the names of items in the current language.
  default String label() {
    return switch (this) {
      case OneItem(var item) -> CartNames.item(item);
      case Cart(var items) -> CartNames.items(items);
      case Bool _, Count _, Node _, UndirectedLink _, Nodes _, Ranking _, Vector _ -> text();
    };
  }

  /// Formats the value without translating it, such as "5", "n1–n4", "n1, n2" or "milk, eggs".
  default String text() {
    return switch (this) {
      case Bool(boolean isTrue) -> isTrue ? "yes" : "no";
      case Count(var number) -> NodeNames.number(number);
      case Node(var name) -> name.isEmpty() ? "no node" : NodeNames.printable(name);
      case UndirectedLink(var link) ->
          link.from().isEmpty() ? "no link" : NodeNames.undirected(link);
      case Nodes(var names) -> names.isEmpty() ? "no node" : NodeNames.list(names);
      case OneItem(var item) -> item.keyword();
      case Cart(var items) ->
          items.isEmpty()
              ? "empty"
              : items.stream().map(Item::keyword).collect(Collectors.joining(", "));
      case Vector(var entries) ->
          entries.stream().map(String::valueOf).collect(Collectors.joining(", ", "(", ")"));
      case Ranking(var options) ->
          options.stream().map(String::valueOf).collect(Collectors.joining(", "));
    };
  }

  enum Type {
    TRUTH("a condition"),
    COUNT("a number"),
    NODE("a node"),
    LINK("a link"),
    NODES("a set of nodes"),
    RANKING("an ordering"),
    ITEM("an item"),
    CART("a cart"),
    VECTOR("a vector");

    private final String text;

    Type(String text) {
      this.text = text;
    }

    /// Returns the type's name as used in error messages, for example "a number".
    public String text() {
      return text;
    }
  }
}
