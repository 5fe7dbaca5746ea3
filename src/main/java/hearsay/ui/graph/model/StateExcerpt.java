package hearsay.ui.graph.model;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The part of a printed state that fits on a card. An ellipsis stands for what is left out.
///
/// @param isWhole whether nothing is left out
public record StateExcerpt(List<String> lines, boolean isWhole) {
  private static final char ELLIPSIS = '…';
  private static final Pattern AFTER_BRACKET = Pattern.compile("[)\\]}], ");

  /// A field whose value is a number or a word, such as `node="n1"`.
  private static final Pattern FIELD = Pattern.compile("\\w{1,40}=([\"']?[\\w.-]{1,40}[\"']?)");

  /// A record of such fields within a larger state, as Java or Python prints it.
  private static final Pattern RECORD =
      Pattern.compile("(?<=[^\\w])\\w{1,40}[\\[(]" + FIELD + "(?:, " + FIELD + "){1,9}[\\])]");

  /// The room for a text.
  ///
  /// @param ruler the width of a code point, in the unit of `width`
  public record Room(double width, int lines, IntToDoubleFunction ruler) {}

  /// Wraps a text. If it is too long, its innermost records lose their names and field names first.
  /// Then it is shown from its start or, if that would hide the index `focus`, from just before it.
  public static StateExcerpt of(String text, int focus, Room room) {
    var excerpt = around(text, focus, room);
    if (excerpt.isWhole()) {
      return excerpt;
    }
    var brief = new StringBuilder();
    var briefFocus = focus;
    var records = RECORD.matcher(text);
    while (records.find()) {
      var values =
          FIELD.matcher(records.group()).results().map(it -> it.group(1).replaceAll("[\"']", ""));
      var tuple = values.collect(Collectors.joining(", ", "(", ")"));
      records.appendReplacement(brief, Matcher.quoteReplacement(tuple));
      if (records.start() < focus) {
        briefFocus = brief.length() + Math.max(-1, focus - records.end());
      }
    }
    return new StateExcerpt(
        around(records.appendTail(brief).toString(), briefFocus, room).lines(), false);
  }

  private static StateExcerpt around(String text, int focus, Room room) {
    var lines = new ArrayList<String>();
    var end = wrap(text, room, lines);
    if (end == text.length() || focus < end) {
      return new StateExcerpt(List.copyOf(lines), end == text.length());
    }
    lines.clear();
    wrap(ELLIPSIS + text.substring(startBefore(text, focus, room)), room, lines);
    return new StateExcerpt(List.copyOf(lines), false);
  }

  /// Goes back from `focus` by most of a line, and then forward to the start of an element.
  private static int startBefore(String text, int focus, Room room) {
    var last = Math.min(focus, text.length());
    var start = last;
    for (var width = 0.0; start > 0 && width < 0.6 * room.width(); ) {
      var point = text.codePointBefore(start);
      width += room.ruler().applyAsDouble(point);
      start -= Character.charCount(point);
    }
    var from = Math.max(0, start - 3);
    var bracket = AFTER_BRACKET.matcher(text).region(from, last);
    if (bracket.find()) {
      return bracket.end();
    }
    var comma = text.indexOf(", ", from, last);
    return comma < 0 ? start : comma + 2;
  }

  /// Adds the lines, and returns the index of the first character that is left out.
  private static int wrap(String text, Room room, List<String> lines) {
    var start = 0;
    while (start < text.length() && lines.size() < room.lines()) {
      var end = fitting(text, start, room.width(), room);
      if (end == text.length()) {
        lines.add(text.substring(start));
      } else if (lines.size() == room.lines() - 1) {
        end = fitting(text, start, room.width() - room.ruler().applyAsDouble(ELLIPSIS), room);
        lines.add(text.substring(start, end).stripTrailing() + ELLIPSIS);
      } else {
        end = breakBefore(text, start, end);
        lines.add(text.substring(start, end).stripTrailing());
      }
      start = end;
    }
    return start;
  }

  /// Prefers a break after a bracketed element to one at any space, in the second half of a line.
  private static int breakBefore(String text, int start, int end) {
    var space = -1;
    for (var i = end; i > (start + end) / 2; i--) {
      if (text.charAt(i) == ' ') {
        if (i >= 2 && AFTER_BRACKET.matcher(text).region(i - 2, i + 1).matches()) {
          return i + 1;
        }
        space = Math.max(space, i + 1);
      }
    }
    return space < 0 ? end : space;
  }

  /// Returns the end of the longest part from `start` that fits. It has at least one code point.
  private static int fitting(String text, int start, double width, Room room) {
    var end = start;
    var used = 0.0;
    while (end < text.length()) {
      var point = text.codePointAt(end);
      // Counting marks of no width, too, bounds the length of a line.
      used += Math.max(room.ruler().applyAsDouble(point), room.width() / 200);
      if (used > width && end > start) {
        break;
      }
      end += Character.charCount(point);
    }
    return end;
  }
}
