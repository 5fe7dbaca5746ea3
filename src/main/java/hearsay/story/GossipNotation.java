package hearsay.story;

import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.story.syntax.SyntaxException;
import hearsay.story.syntax.Token;
import hearsay.story.syntax.TokenStream;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// Reads a [GossipMode], such as `push fanout 2 stop after 1`. The parameters may come in either
/// order, and `push-pull`, `fan-out` and `stop after` may have a dash or a space.
public final class GossipNotation {
  static final String VERB = "gossip";

  private static final List<String> STYLES =
      Stream.of(GossipStyle.values()).map(GossipStyle::keyword).toList();

  private GossipNotation() {}

  /// Parses what follows the verb in any case, or throws a [SyntaxException].
  public static GossipMode parse(String text) {
    return read(new TokenStream(text.toLowerCase(Locale.ROOT)));
  }

  /// Reads the rest of the line.
  static GossipMode read(TokenStream line) {
    var style = style(line);
    int fanout = 0;
    int stopAfter = 0;
    while (line.peek().kind() != Token.Kind.END) {
      line.takeIf(",");
      var word = line.peek();
      if (takeCompound(line, "fan", "out")) {
        check(style != GossipStyle.TREE, word, "only push, pull and push-pull take a fan-out");
        check(fanout == 0, word, "the fan-out is given twice: remove one");
        fanout = (int) line.number(1, GossipMode.MAX_FANOUT);
      } else if (takeCompound(line, "stop", "after")) {
        check(style == GossipStyle.PUSH, word, "'stop after' needs push, as in: push stop after 2");
        check(stopAfter == 0, word, "'stop after' is given twice: remove one");
        stopAfter = (int) line.number(1, GossipMode.MAX_STOP_AFTER);
        line.takeIf(stopAfter == 1 ? "round" : "rounds");
      } else {
        throw line.unexpected("'fanout', 'stop after' or the end of the command");
      }
    }
    return new GossipMode(style, Math.max(1, fanout), stopAfter);
  }

  private static GossipStyle style(TokenStream line) {
    var next = line.peekSecond();
    boolean isOnlyPush = line.peek().is("push") && !isDash(next) && !next.is("pull");
    return !isOnlyPush && takeCompound(line, "push", "pull")
        ? GossipStyle.PUSH_PULL
        : GossipStyle.parse(line.oneOf(STYLES)).orElseThrow();
  }

  /// Takes two words that are written as one, with a dash or with a space.
  private static boolean takeCompound(TokenStream line, String first, String second) {
    if (!line.takeIf(first)) {
      return line.takeIf(first + second);
    }
    if (isDash(line.peek())) {
      line.take();
    }
    line.expect(second);
    return true;
  }

  private static boolean isDash(Token token) {
    return token.is("-") || token.is("–");
  }

  private static void check(boolean isValid, Token word, String message) {
    if (!isValid) {
      throw new SyntaxException(word.column(), message);
    }
  }
}
