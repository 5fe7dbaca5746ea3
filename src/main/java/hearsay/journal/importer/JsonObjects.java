package hearsay.journal.importer;

import hearsay.journal.file.RecordingJson;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.node.ObjectNode;

/// A scanner for the JSON objects in a log. An object may be on its own line, follow a prefix, span
/// several lines or be an array element. After a syntax error, scanning resumes on the next line.
final class JsonObjects {
  private static final ObjectReader LENIENT =
      RecordingJson.MAPPER
          .reader()
          .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .without(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .withFeatures(
              JsonReadFeature.ALLOW_SINGLE_QUOTES,
              JsonReadFeature.ALLOW_UNQUOTED_PROPERTY_NAMES,
              JsonReadFeature.ALLOW_TRAILING_COMMA,
              JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS,
              JsonReadFeature.ALLOW_LEADING_PLUS_SIGN_FOR_NUMBERS,
              JsonReadFeature.ALLOW_LEADING_DECIMAL_POINT_FOR_NUMBERS);

  private static final ObjectReader NO_REPEATS =
      LENIENT.with(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY);

  private static final Pattern START = Pattern.compile("\\{\\s*+(?:[\"']|\\w++\\s*+:)");

  /// Matches the start of an object that wraps the event array, such as `{"events": [`.
  private static final Pattern WRAPPER =
      Pattern.compile("\\s*+\\{\\s*+\"\\w++\"\\s*+:\\s*+\\[\\s*+(?=\\{[^{}]*\"event\")");

  /// A JSON object and its starting line number. `object` is null if the line has no valid object.
  record Item(long line, @Nullable ObjectNode object) {}

  private final String text;
  private final char[] chars;
  private final List<Long> repeats = new ArrayList<>();
  private int position;
  private long line = 1;

  JsonObjects(List<String> lines) {
    text = String.join("\n", lines) + "\n";
    chars = text.toCharArray();
    var wrapper = WRAPPER.matcher(text);
    advanceTo(wrapper.lookingAt() ? wrapper.end() : 0);
  }

  /// Returns the next item, or null at the end of the log.
  @Nullable Item next() {
    var hasText = false;
    var start = START.matcher(text);
    while (position < chars.length) {
      char c = chars[position];
      if (c == '{' && start.region(position, chars.length).lookingAt()) {
        return new Item(line, parse());
      }
      if (c == '\n' && hasText) {
        return new Item(line, null);
      }
      hasText |= !Character.isWhitespace(c) && "[],}".indexOf(c) < 0;
      advanceTo(position + 1);
    }
    return null;
  }

  /// Returns the lines of the objects so far that repeat a field. The last value of a field is
  /// used.
  List<Long> linesWithRepeatedFields() {
    return repeats;
  }

  private @Nullable ObjectNode parse() {
    long first = line;
    var object = parse(NO_REPEATS);
    if (object != null) {
      return object;
    }
    object = parse(LENIENT);
    if (object == null) {
      advanceTo(text.indexOf('\n', position));
    } else {
      repeats.add(first);
    }
    return object;
  }

  private @Nullable ObjectNode parse(ObjectReader reader) {
    try (var parser = reader.createParser(chars, position, chars.length - position)) {
      var object = (ObjectNode) reader.readTree(parser);
      advanceTo(position + (int) parser.currentLocation().getCharOffset());
      return object;
    } catch (JacksonException e) {
      return null;
    }
  }

  private void advanceTo(int end) {
    while (position < end) {
      line += chars[position++] == '\n' ? 1 : 0;
    }
  }
}
