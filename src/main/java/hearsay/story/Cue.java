package hearsay.story;

import hearsay.journal.spacetime.EventLabels;
import java.util.List;
import java.util.Locale;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A line of a story that is for the class or the presenter, and changes nothing in the cluster.
///
/// @param after how many entries come before it
/// @param line see [Story.Place#line]
public record Cue(int after, Content content, int line) {
  public sealed interface Content {}

  /// `title:`, which names the whole lecture. Only its first scene has one.
  public record Title(String text) implements Content {}

  /// `say:` or `ask:`, which takes one press.
  ///
  /// @param choices those of a question, in the order written; empty if it has none
  public record Words(String text, boolean isQuestion, List<Choice> choices) implements Content {
    public Words {
      choices = List.copyOf(choices);
    }
  }

  /// `right:` or `wrong:`.
  ///
  /// @param why the explanation, which may be empty
  public record Choice(String text, boolean isRight, String why) {
    /// Returns the letter of the choice at an index, counted from 0.
    public static String letter(int index) {
      return Character.toString('A' + index);
    }
  }

  /// `caption:`, which gives the next `steps` entries one press.
  public record Caption(String text, int steps) implements Content {}

  /// `note:`, which belongs to the press before it.
  public record Note(String text) implements Content {}

  /// `show`, which applies from the next press on. At a scene's start or end, it applies at once.
  public record Show(Stage stage, EventLabels labels) implements Content {
    static final Show DEFAULT = new Show(Stage.GRAPH, EventLabels.NONE);

    String notation() {
      var suffix = labels == EventLabels.NONE ? "" : " " + labels;
      return (StoryParser.SHOW + " " + stage + suffix).toLowerCase(Locale.ROOT);
    }
  }

  /// Consecutive `board:` lines, which apply from the next press on, or at a scene's start at once.
  ///
  /// @param lines plain text for a fixed-width typeface; empty if there is no board
  /// @param isAlone whether the scene has no setup and no steps, and so shows no cluster
  public record Board(List<String> lines, boolean isAlone) implements Content {
    public static final Board NONE = new Board(List.of(), false);

    public Board {
      lines = List.copyOf(lines);
    }

    /// Returns the lines as they are drawn. One that is too long, which only a web address can be,
    /// wraps after a slash if possible, and keeps its indentation.
    public List<String> rows() {
      return lines.stream().flatMap(Board::wrapped).toList();
    }

    private static Stream<String> wrapped(String line) {
      int columns = Keyword.BOARD.maxChars;
      if (line.codePointCount(0, line.length()) <= columns) {
        return Stream.of(line);
      }
      var address = line.stripLeading();
      int indent = Math.min(line.length() - address.length(), columns / 2);
      int room = columns - indent;
      var row = "(?s).{1," + room + "}$|.{" + room / 2 + "," + (room - 1) + "}/|.{" + room + "}";
      return Pattern.compile(row)
          .matcher(address)
          .results()
          .map(it -> " ".repeat(indent) + it.group());
    }
  }

  public enum Stage {
    GRAPH,
    BOTH,
    DIAGRAM,
    /// The graph with opened cards, the bytes of a message and the discovery server.
    INSIDE;

    public boolean hasDiagram() {
      return this == BOTH || this == DIAGRAM;
    }
  }

  /// Whether the class reads it, other than as a title.
  public boolean hasWords() {
    return switch (content) {
      case Words _, Caption _ -> true;
      case Board board -> !board.lines().isEmpty();
      case Title _, Note _, Show _ -> false;
    };
  }

  Cue withoutChoices() {
    return content instanceof Words(var text, boolean isQuestion, _)
        ? new Cue(after, new Words(text, isQuestion, List.of()), line)
        : this;
  }

  Cue movedTo(int entries) {
    return new Cue(entries, content, line);
  }

  /// Returns this cue for a scene that has only the entries whose index passes a test.
  public Cue keeping(IntPredicate isKept) {
    return new Cue(
        count(0, after, isKept),
        content instanceof Caption(var text, int steps)
            ? new Caption(text, count(after, after + steps, isKept))
            : content,
        line);
  }

  private static int count(int from, int to, IntPredicate isKept) {
    return (int) IntStream.range(from, to).filter(isKept).count();
  }
}
