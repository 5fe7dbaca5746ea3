package hearsay.journal.analysis;

import hearsay.base.text.Printable;
import hearsay.base.text.Texts;
import hearsay.journal.event.Move;
import hearsay.journal.event.NodeNames;

/// Localised descriptions of the user's moves.
public final class MoveText {
  private static final Texts TEXTS = Texts.of(MoveText.class);

  private MoveText() {}

  /// Returns one line, such as "Deliver m1 to n3".
  public static String of(Move move) {
    return Printable.line(
        switch (move) {
          case Move.Update(var node, var operation, _, var message, _) ->
              message == null
                  ? TEXTS.get("move.update", node, operation.toString())
                  : TEXTS.get("move.push", node, operation.toString(), message);
          case Move.Send(var node, var message, var to) ->
              to.isEmpty()
                  ? TEXTS.get("move.send.nowhere", node, message)
                  : TEXTS.get("move.send", node, message, NodeNames.list(to));
          case Move.Deliver(var message, var to) -> TEXTS.get("move.deliver", message, to);
          case Move.Drop(var message, var to) -> TEXTS.get("move.drop", message, to);
          case Move.Duplicate(var message, var to) -> TEXTS.get("move.duplicate", message, to);
          case Move.Read(var node) -> TEXTS.get("move.read", node);
          case Move.Crash(var node) -> TEXTS.get("move.crash", node);
          case Move.Restart(var node) -> TEXTS.get("move.restart", node);
          case Move.Join(var node) -> TEXTS.get("move.join", node);
          case Move.Leave(var node) -> TEXTS.get("move.leave", node);
          case Move.Configure(var events) ->
              events.size() == 1 ? EventText.line(events.getFirst()) : TEXTS.get("move.links");
        });
  }
}
