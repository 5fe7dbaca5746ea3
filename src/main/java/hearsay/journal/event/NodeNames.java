package hearsay.journal.event;

import hearsay.base.text.Language;
import hearsay.base.text.Printable;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.Tally;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/// Display order and formatting for node names, links and tallies.
public final class NodeNames {
  private static final Texts TEXTS = Texts.of(NodeNames.class);

  /// Orders names by length first, so n2 precedes n10 and external addresses come last.
  public static final Comparator<String> ORDER =
      Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

  public static final Comparator<Link> LINK_ORDER =
      Comparator.comparing(Link::from, ORDER).thenComparing(Link::to, ORDER);

  private static final int MAX_LISTED = 6;

  /// The maximum number of names in a caption. Longer captions are hard to read on a projector.
  public static final int MAX_NAMED = 4;

  public static final int MAX_LISTED_LINKS = 4;

  /// The maximum displayed length of a name, enough for an IPv6 address with a port.
  private static final int MAX_CHARACTERS = 48;

  /// The number of trailing characters kept when a name is shortened, enough for a port number.
  private static final int MAX_END = 8;

  /// The longest number that is shown in full. No built-in counter reaches it.
  private static final int MAX_DIGITS = 40;

  private NodeNames() {}

  /// Whether the name is a network address. Only external nodes are named by their address.
  public static boolean isAddress(String name) {
    return name.indexOf(':') >= 0;
  }

  /// Shortens an untrusted name and makes it safe to print on one line.
  public static String printable(String name) {
    var shown =
        name.length() <= MAX_CHARACTERS
            ? name
            : name.substring(0, MAX_CHARACTERS - MAX_END - 1)
                + "…"
                + name.substring(name.length() - MAX_END);
    return Printable.line(shown);
  }

  public static List<String> sorted(Iterable<String> names) {
    var sorted = new ArrayList<String>();
    names.forEach(sorted::add);
    sorted.sort(ORDER);
    return sorted;
  }

  /// Formats names in [#ORDER], such as "n1, n2, n3, n4, n5 and 95 more".
  public static String list(Iterable<String> names) {
    return joinTruncated(sorted(names).stream().map(NodeNames::printable).toList());
  }

  /// Joins the first few items with commas and appends the number of omitted items.
  public static String joinTruncated(List<String> parts) {
    return joinTruncated(parts, countListed(parts.size()));
  }

  /// Returns how many items of a list [#joinTruncated] spells out.
  public static int countListed(int size) {
    return size <= MAX_LISTED ? size : MAX_LISTED - 1;
  }

  public static String joinTruncated(List<String> parts, int limit) {
    int more = parts.size() - limit;
    return more > 0
        ? TEXTS.get("list.more", String.join(", ", parts.subList(0, limit)), more)
        : String.join(", ", parts);
  }

  /// Formats a short list of nodes as "n1, n2 and n5". A long list is formatted as the number of
  /// nodes followed by `pluralNoun`.
  public static String namesOrCount(Collection<String> nodes, String pluralNoun) {
    return nodes.size() > MAX_NAMED
        ? nodes.size() + " " + pluralNoun
        : joinWithAnd(sorted(nodes).stream().map(NodeNames::printable).toList());
  }

  /// Joins one or more parts in the form "n1, n2 and n5".
  public static String joinWithAnd(List<String> parts) {
    int last = parts.size() - 1;
    return last == 0
        ? parts.getFirst()
        : TEXTS.get("list.and", String.join(", ", parts.subList(0, last)), parts.get(last));
  }

  /// Formats the first few links without direction, such as "n1–n4, n2–n5".
  public static String links(Collection<Link> links) {
    return joinTruncated(links.stream().map(NodeNames::undirected).toList(), MAX_LISTED_LINKS);
  }

  public static String undirected(Link link) {
    return ORDER.compare(link.from(), link.to()) <= 0
        ? printable(link.from()) + "–" + printable(link.to())
        : printable(link.to()) + "–" + printable(link.from());
  }

  /// Formats a number with the current language's digit grouping and a typographic minus. A number
  /// of more than [#MAX_DIGITS] digits is rounded, as in "1.235e+60".
  public static String number(BigInteger number) {
    var size = number.abs();
    var sign = number.signum() < 0 ? "−" : "";
    // Most numbers need no grouping, and the formatter is slow for text drawn in every frame.
    if (size.bitLength() < 10) {
      return sign + size;
    }
    return sign
        + (size.bitLength() > Long.SIZE && size.toString().length() > MAX_DIGITS
            ? String.format(Language.current(), "%.3e", new BigDecimal(size))
            : String.format(Language.current(), "%,d", size));
  }

  /// Formats a tally as "+3", "−1", "+3 −1" or "0".
  public static String signed(Tally tally) {
    var plus = tally.increments() == 0 ? "" : "+" + grouped(tally.increments());
    var minus = tally.decrements() == 0 ? "" : "−" + grouped(tally.decrements());
    var both = plus.isEmpty() || minus.isEmpty() ? plus + minus : plus + " " + minus;
    return both.isEmpty() ? "0" : both;
  }

  private static String grouped(long number) {
    return number(BigInteger.valueOf(number));
  }
}
