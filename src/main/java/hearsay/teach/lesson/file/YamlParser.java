package hearsay.teach.lesson.file;

import hearsay.teach.lesson.file.Problem.Place;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.composer.Composer;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.parser.Parser;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/// A YAML parser with size and depth limits. It rejects aliases, which can expand exponentially,
/// and tags, which would swallow the first word of a text.
final class YamlParser {
  /// The maximum length of a lesson file, about fifty times the length of a typical lesson.
  static final int MAX_CHARACTERS = 200_000;

  private static final int MAX_DEPTH = 20;

  /// Matches pasted Markdown fences and no-break spaces, which cause misleading parser errors.
  private static final Pattern PASTED = Pattern.compile("(?m)^```|^[ -]*+([a-z-]++:)?\\xA0");

  /// Matches the standard tags, such as `!!str`, that do not change how a lesson is read.
  private static final Pattern HARMLESS_TAG =
      Pattern.compile("tag:yaml\\.org,2002:(str|int|float|bool|seq|map)");

  private static final LoadSettings SETTINGS =
      LoadSettings.builder().setCodePointLimit(MAX_CHARACTERS).build();

  /// Advice for the author, selected by a substring of the YAML parser's error message.
  private record Remedy(String errorFragment, String advice) {}

  /// Advice for common YAML errors. The entries are tried in order.
  private static final List<Remedy> REMEDIES =
      List.of(
          new Remedy("mapping values are not allowed", "put text that contains a colon in quotes"),
          new Remedy("escape character", "put text that contains a backslash in single quotes"),
          new Remedy("hexadecimal numbers", "put text that contains a backslash in single quotes"),
          new Remedy(
              "another document", "a file can contain only one lesson, so remove the --- line"),
          new Remedy("TAB", "indent with spaces, not with tabs"),
          new Remedy("'<scalar>'", "put text that starts with {, [ or a quotation mark in quotes"),
          new Remedy("<block end>", "check that items at the same level have the same indentation"),
          new Remedy(
              "unexpected character found",
              "put text that starts with a special character in quotes"),
          new Remedy(
              "cannot start any token", "put text that starts with a special character in quotes"),
          new Remedy("sequence entries", "begin a list on the next line, or write [a, b]"),
          new Remedy("<stream end>", "add the missing closing bracket"),
          new Remedy("unexpected end of stream", "add the missing closing quote"));

  private YamlParser() {}

  /// Parses the text. If the text is invalid, reports a problem and returns empty.
  static Optional<Node> parse(String text, ParseContext context) {
    if (text.length() > MAX_CHARACTERS) {
      context.fail(
          Place.START,
          "the file is longer than "
              + MAX_CHARACTERS
              + " characters: split it into several lessons");
      return Optional.empty();
    }
    try {
      if (!checkStructure(text, context)) {
        return Optional.empty();
      }
      var tree = new Composer(SETTINGS, parser(text)).getSingleNode();
      if (tree.isEmpty()) {
        context.fail(
            Place.START, "the file is empty: create a lesson with 'hearsay lesson new FILE'");
      }
      return tree;
    } catch (MarkedYamlEngineException malformed) {
      var pasted = PASTED.matcher(text);
      if (pasted.find()) {
        context.fail(
            placeAt(text, pasted.end() - 1),
            errorMessage(
                pasted.group().endsWith("`")
                    ? "remove the Markdown fence (```)"
                    : "replace this no-break space with an ordinary space"));
      } else {
        context.fail(place(malformed.getProblemMark()), errorMessage(malformed.getProblem()));
      }
    } catch (ReaderException illegal) {
      int index = Math.max(0, text.indexOf(illegal.getCodePoint()));
      context.fail(
          placeAt(text, index),
          errorMessage("remove the invisible character U+%04X".formatted(illegal.getCodePoint())));
    } catch (YamlEngineException malformed) {
      context.fail(
          Place.START,
          errorMessage(String.valueOf(malformed.getMessage()).lines().findFirst().orElse("")));
    }
    return Optional.empty();
  }

  private static boolean checkStructure(String text, ParseContext context) {
    int depth = 0;
    var unquoted = new UnquotedTextCheck(text, context);
    var events = parser(text);
    while (events.hasNext()) {
      var event = events.next();
      if (event instanceof CollectionStartEvent && ++depth > MAX_DEPTH) {
        context.fail(
            place(event.getStartMark()),
            "the YAML is nested too deeply: check the brackets and indentation");
        return false;
      }
      unquoted.check(event);
      if (event instanceof CollectionEndEvent) {
        depth--;
      }
      if (event instanceof NodeEvent node && node.getAnchor().isPresent()) {
        context.fail(
            place(event.getStartMark()),
            "YAML anchors (&) and aliases (*) are not supported: write the value in full, or quote"
                + " it if it is text");
        return false;
      }
      if (tag(event).filter(tag -> !HARMLESS_TAG.matcher(tag).matches()).isPresent()) {
        context.fail(
            place(event.getStartMark()),
            "YAML tags (!) are not supported: put text that starts with ! in quotes, and negate a"
                + " condition with 'not'");
        return false;
      }
    }
    return true;
  }

  private static Optional<String> tag(Event event) {
    return switch (event) {
      case ScalarEvent scalar -> scalar.getTag();
      case CollectionStartEvent collection -> collection.getTag();
      default -> Optional.empty();
    };
  }

  private static Parser parser(String text) {
    return new ParserImpl(SETTINGS, new StreamReader(SETTINGS, text));
  }

  private static String errorMessage(String problem) {
    return "invalid YAML: "
        + problem
        + REMEDIES.stream()
            .filter(remedy -> problem.contains(remedy.errorFragment()))
            .findFirst()
            .map(remedy -> ": " + remedy.advice())
            .orElse("");
  }

  private static Place placeAt(String text, int index) {
    var lines = text.substring(0, index).split("\n", -1);
    return new Place(lines.length, lines[lines.length - 1].length() + 1);
  }

  static Place place(Optional<Mark> mark) {
    return mark.map(at -> new Place(at.getLine() + 1, at.getColumn() + 1)).orElse(Place.START);
  }
}
