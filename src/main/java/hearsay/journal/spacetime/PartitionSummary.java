package hearsay.journal.spacetime;

import hearsay.base.text.Texts;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.Group;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// A summary of a network partition. The diagram starts a new band when the summary changes.
///
/// @param letters the labels of the partition sides; empty if there are too many sides
/// @param receivers in a one-way partition, the sides that still receive messages; otherwise empty
/// @param senders in a one-way partition, the sides whose messages still reach `receivers`
record PartitionSummary(int count, String letters, List<String> receivers, List<String> senders) {
  static final PartitionSummary NONE = new PartitionSummary(0, "", List.of(), List.of());

  private static final Texts TEXTS = Texts.of(PartitionSummary.class);

  private static final int MAX_LETTERS = 5;

  static PartitionSummary of(List<Group> groups) {
    if (groups.size() < 2) {
      return NONE;
    }
    if (groups.size() > MAX_LETTERS) {
      return new PartitionSummary(groups.size(), "", List.of(), List.of());
    }
    var letters = groups.stream().map(Group::letter).collect(Collectors.joining(" | "));
    var receiving = groups.stream().filter(group -> !group.reachableFrom().isEmpty()).toList();
    var sending = receiving.isEmpty() ? Set.<Integer>of() : receiving.getFirst().reachableFrom();
    return new PartitionSummary(
        groups.size(),
        letters,
        receiving.stream()
            .filter(group -> group.reachableFrom().containsAll(sending))
            .map(Group::letter)
            .toList(),
        sending.stream().sorted().map(index -> Group.letter(index)).toList());
  }

  String text() {
    if (count == 0) {
      return "";
    }
    if (letters.isEmpty()) {
      return TEXTS.get("partition.many", count);
    }
    return receivers.isEmpty()
        ? TEXTS.get("partition", letters)
        : TEXTS.get(
            "partition.one_way",
            letters,
            NodeNames.joinWithAnd(receivers),
            NodeNames.joinWithAnd(senders),
            receivers.size());
  }
}
