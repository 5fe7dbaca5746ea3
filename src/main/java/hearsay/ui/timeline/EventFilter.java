package hearsay.ui.timeline;

import hearsay.base.text.Direction;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.text.EventText;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// The filter of the event list.
///
/// @param node the node whose events match; empty for all nodes
/// @param text words that must all occur in an event's line, in any order and any case
record EventFilter(Set<EventText.Kind> kinds, String node, String text) {
  static final EventFilter ALL = new EventFilter(Set.of(EventText.Kind.values()), "", "");

  private static final Pattern SPACE = Pattern.compile("\\s+");
  private static final Pattern NODE_NAME = Pattern.compile("n\\d+");
  private static final Pattern LONG_NUMBER = Pattern.compile("\\d{4,40}");

  EventFilter {
    kinds = Set.copyOf(kinds);
    text = normalize(text.strip());
  }

  /// Whether to list an entry. `names` supplies the display names of external nodes.
  boolean matches(JournalEntry entry, Supplier<ClusterSnapshot> names) {
    return kinds.contains(EventText.kind(entry.event()))
        && (node.isEmpty() || EventText.nodes(entry.event()).contains(node))
        && (text.isEmpty() || hasAllWords(normalize(EventText.line(entry, names))));
  }

  private boolean hasAllWords(String line) {
    return SPACE.splitAsStream(text).allMatch(word -> hasWord(line, word));
  }

  /// A node name must match in full, so `n1` does not find `n12`. A number needs no separators.
  private static boolean hasWord(String line, String word) {
    if (NODE_NAME.matcher(word).matches()) {
      return NODE_NAME.matcher(line).results().anyMatch(name -> name.group().equals(word));
    }
    return line.contains(word)
        || (LONG_NUMBER.matcher(word).matches()
            && line.contains(NodeNames.number(new BigInteger(word))));
  }

  private static String normalize(String text) {
    return Direction.withoutIsolates(text)
        .replace(Direction.LEFT_TO_RIGHT, "")
        .toLowerCase(Locale.ROOT)
        .replace('’', '\'')
        .replace('−', '-');
  }
}
