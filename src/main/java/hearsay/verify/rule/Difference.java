package hearsay.verify.rule;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// How two unequal states differ, judged from their printed forms, so that it works for a rule in
/// any language. It chooses a hint and never a verdict.
///
/// @param one the smallest part of the first state that holds the whole difference
/// @param other that part of the second state
public record Difference(Kind kind, String one, String other) {
  public enum Kind {
    /// The states print alike.
    INVISIBLE,
    ORDER,
    DUPLICATES,
    /// One state has an entry of zero or an empty collection, where the other has none.
    EMPTY_ENTRY,
    CONTENT
  }

  /// Brackets below this depth are read as plain text.
  private static final int MAX_DEPTH = 50;

  private static final Pattern EMPTY_ENTRY =
      Pattern.compile(".*[:=] ?(0|\\w*[(\\[{][0, ]*[)\\]}])");

  /// Text up to a comma, in which the content of each pair of brackets is a list of parts.
  private record Part(StringBuilder text, List<List<Part>> groups) {
    Part() {
      this(new StringBuilder(), new ArrayList<>());
    }

    /// Prints the part with each list of elements rearranged.
    String print(UnaryOperator<List<String>> arrange) {
      var printed = new StringBuilder();
      var next = groups.iterator();
      for (char c : text.toString().strip().toCharArray()) {
        printed.append(c);
        if (isOpening(c) && next.hasNext()) {
          var elements = next.next().stream().map(part -> part.print(arrange)).toList();
          printed.append(String.join(", ", arrange.apply(elements)));
        }
      }
      return printed.toString();
    }

    String sorted() {
      return print(Difference::sorted);
    }
  }

  static Difference between(String one, String other) {
    var a = parse(one);
    var b = parse(other);
    UnaryOperator<List<String>> once = it -> sorted(it).stream().distinct().toList();
    UnaryOperator<List<String>> filled =
        it -> sorted(it).stream().filter(EMPTY_ENTRY.asMatchPredicate().negate()).toList();
    Kind kind;
    if (one.equals(other)) {
      kind = Kind.INVISIBLE;
    } else if (a.sorted().equals(b.sorted())) {
      kind = Kind.ORDER;
    } else if (a.print(once).equals(b.print(once))) {
      kind = Kind.DUPLICATES;
    } else {
      kind = a.print(filled).equals(b.print(filled)) ? Kind.EMPTY_ENTRY : Kind.CONTENT;
    }
    return narrowed(kind, a, b);
  }

  private static Difference narrowed(Kind kind, Part a, Part b) {
    if (a.groups().size() == 1 && b.groups().size() == 1) {
      var onlyA = without(a.groups().getFirst(), b.groups().getFirst());
      var onlyB = without(b.groups().getFirst(), a.groups().getFirst());
      if (onlyA.size() == 1 && onlyB.size() == 1) {
        return narrowed(kind, onlyA.getFirst(), onlyB.getFirst());
      }
    }
    return new Difference(kind, a.print(it -> it), b.print(it -> it));
  }

  private static List<Part> without(List<Part> parts, List<Part> others) {
    var known = others.stream().map(Part::sorted).collect(Collectors.toSet());
    return parts.stream().filter(part -> !known.contains(part.sorted())).toList();
  }

  private static Part parse(String text) {
    var open = new ArrayDeque<Part>();
    var part = new Part();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == ',' && !open.isEmpty()) {
        part = new Part();
        open.element().groups().getLast().add(part);
        continue;
      }
      if (")]}".indexOf(c) >= 0 && !open.isEmpty()) {
        part = open.pop();
      }
      part.text().append(c);
      if (isOpening(c) && open.size() < MAX_DEPTH) {
        open.push(part);
        part = new Part();
        open.element().groups().add(new ArrayList<>(List.of(part)));
      }
    }
    return open.isEmpty() ? part : open.getLast();
  }

  private static boolean isOpening(char c) {
    return "([{".indexOf(c) >= 0;
  }

  private static List<String> sorted(List<String> elements) {
    return elements.stream().filter(element -> !element.isEmpty()).sorted().toList();
  }
}
