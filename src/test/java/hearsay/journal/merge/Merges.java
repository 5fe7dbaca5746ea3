package hearsay.journal.merge;

import static java.util.stream.Collectors.joining;

import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.CartJournal;
import hearsay.journal.Journal;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Step;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Journals in which sides rejoin, and their tables as short text.
public final class Merges {
  private Merges() {}

  /// n1 and n2 share an update with n3, and then each side makes its own.
  public static Story diverged() {
    var story = Story.of(Rule.PN, "n1", "n2", "n3").click("n1", 1);
    story.tell("n1", "n2").tell("n1", "n3").partition(Set.of("n1", "n2"), Set.of("n3"));
    return story.click("n1", 1).tell("n1", "n2").click("n3", 2);
  }

  /// Nodes that are all cut off from each other, and have each made one of the updates.
  static Story isolated(Rule rule, int... amounts) {
    var story = Story.of(rule, names(1, amounts.length).toArray(String[]::new));
    Story.mesh(names(1, amounts.length).toArray(String[]::new)).stream()
        .sorted(NodeNames.LINK_ORDER)
        .forEach(link -> story.sever(link.from(), link.to()));
    IntStream.range(0, amounts.length).forEach(i -> story.click("n" + (i + 1), amounts[i]));
    return story;
  }

  /// Two halves of twelve nodes, in which n1 to n11 have added their number and n12 has subtracted.
  public static Story manyEntries() {
    var story = Story.of(Rule.PN, names(1, 12).toArray(String[]::new));
    story.partition(Set.copyOf(names(1, 6)), Set.copyOf(names(7, 12)));
    IntStream.rangeClosed(1, 12).forEach(i -> story.click("n" + i, i == 12 ? -1 : i));
    names(2, 6).forEach(node -> story.tell(node, "n1"));
    names(8, 12).forEach(node -> story.tell(node, "n7"));
    return healAll(story);
  }

  public static Story fourSides() {
    return healAll(isolated(Rule.PN, 1, 20, -300, 4));
  }

  public static Story versioned() {
    return healAll(isolated(Rule.VERSIONED, 3, 1));
  }

  /// n1 and n2 both have 1. Then n1 adds 1, and n2 makes the same version with `amount`.
  public static Story tied(Rule rule, int amount) {
    var story = Story.of(rule, "n1", "n2").click("n1", 1).tell("n1", "n2").cut("n1", "n2");
    return healAll(story.click("n1", 1).click("n2", amount));
  }

  /// n1 removes the milk that both have, while n2 adds eggs.
  public static CartJournal cart(Rule rule) {
    var cart = new CartJournal(rule, "n1", "n2").play("n1+milk n1>n2").cut("n1", "n2");
    cart.play("n1-milk n2+eggs");
    healing().forEach(cart::happens);
    return cart;
  }

  /// The events that heal the link between n1 and n2.
  static Stream<JournalEvent> healing() {
    return Stream.of(new Link("n1", "n2"), new Link("n2", "n1"))
        .map(link -> new JournalEvent.LinkFaultsChanged(link, LinkFaults.NONE));
  }

  private static List<String> names(int first, int last) {
    return IntStream.rangeClosed(first, last).mapToObj(i -> "n" + i).toList();
  }

  public static Story healAll(Story story) {
    var links = story.snapshot().cutLinks().stream().sorted(NodeNames.LINK_ORDER).toList();
    return step(
        story, new Step.Heal(Set.of()), () -> links.forEach(it -> story.heal(it.from(), it.to())));
  }

  static Story heal(Story story, String one, String other) {
    var step = new Step.Heal(Set.of(new Link(one, other), new Link(other, one)));
    return step(story, step, () -> story.heal(one, other).heal(other, one));
  }

  static Story step(Story story, Step step, Runnable effects) {
    long begin = story.entries().size();
    effects.run();
    return story.happens(new JournalEvent.Stepped(step, begin));
  }

  public static Optional<MergeTable> table(Story story) {
    return table(story.spread(1));
  }

  /// Returns the table as soon as one node has the result, which is before a picture shows it.
  public static Optional<MergeTable> table(Journal journal) {
    var recovery = new MergeHistory(journal).at(journal.latest());
    return recovery
        .apart()
        .flatMap(before -> Merge.between(before, journal.latest()))
        .map(MergeTable::of)
        .or(recovery::table);
  }

  /// Passes every state to n1, and from there to all nodes.
  public static Story merged(Story story) {
    var others = story.snapshot().nodes().keySet().stream().filter(it -> !it.equals("n1")).toList();
    others.forEach(node -> story.tell(node, "n1"));
    others.forEach(node -> story.tell("n1", node));
    return story;
  }

  /// Returns rows such as `[2] (0) 1 = 3`: a kept, a dropped and an open cell, and the value.
  static List<String> rows(Optional<MergeTable> table) {
    return table.stream()
        .flatMap(it -> it.rows().stream())
        .map(row ->
            row.cells().stream()
                .map(Merges::text)
                .collect(joining(" ", "", " = " + row.value()))
                .strip())
        .toList();
  }

  static List<String> rows(Story story) {
    return rows(table(story));
  }

  private static String text(MergeTable.Cell cell) {
    return switch (cell.fate()) {
      case OPEN -> cell.text();
      case WRITTEN -> "<" + cell.text() + ">";
      case KEPT -> "[" + cell.text() + "]";
      case DROPPED -> "(" + cell.text() + ")";
      case LOST, EXPECTED -> "!" + cell.text();
    };
  }
}
