package hearsay.teach.lesson;

import hearsay.journal.event.Command;
import hearsay.story.CommandParser;
import hearsay.story.syntax.SyntaxException;
import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.expression.Value;
import java.util.List;
import java.util.regex.Pattern;

/// Reads the commands of a lesson, which unlike those of a story can wait for a condition. Errors
/// are [SyntaxException]s.
public final class LessonCommands {
  /// A story step starts with a node or a message, and every other command with a verb.
  private static final Pattern STORY = Pattern.compile("(?i)\\s*(?:[nm]\\d+|[a-l])\\b");

  private LessonCommands() {}

  public static Command parse(String text) {
    var command = CommandParser.parse(text);
    if (command instanceof Command.Wait(var condition) && !command.equals(new Command.Wait())) {
      check(condition, text.stripTrailing().length() - condition.length());
    }
    return command;
  }

  /// Parses a command, or a line of story steps such as `n1+1>m1 m1>n2` with one command each.
  public static List<Command> parseLine(String text) {
    return STORY.matcher(text).lookingAt() ? CommandParser.parseSteps(text) : List.of(parse(text));
  }

  public static Expression condition(Command.Wait wait) {
    return Expression.parse(wait.condition());
  }

  private static void check(String condition, int offset) {
    Value.Type type;
    try {
      type = Expression.parse(condition).type();
    } catch (SyntaxException malformed) {
      throw new SyntaxException(
          offset + malformed.column(), String.valueOf(malformed.getMessage()));
    }
    if (type != Value.Type.TRUTH) {
      throw new SyntaxException(offset + 1, "expected a condition, but this is " + type.text());
    }
  }
}
