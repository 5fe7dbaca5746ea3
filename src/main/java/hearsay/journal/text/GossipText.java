package hearsay.journal.text;

import hearsay.base.text.Texts;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.event.JournalEvent;

/// Localised descriptions of gossip in rounds.
public final class GossipText {
  private static final Texts TEXTS = Texts.of(GossipText.class);

  private GossipText() {}

  /// Returns the name of a style as it appears within a sentence.
  public static String of(GossipStyle style) {
    return TEXTS.get("gossip.style." + style.keyword());
  }

  /// Names the style and any parameter that is not the default, as in "push, stop after 2".
  public static String of(GossipMode mode) {
    var text = of(mode.style());
    text = mode.fanout() == 1 ? text : TEXTS.get("gossip.fanout", text, mode.fanout());
    return mode.stops() ? TEXTS.get("gossip.stop", text, mode.stopAfter()) : text;
  }

  /// Names a round by its number, or just "Round" if the number is 0 because it is not known yet.
  public static String round(int number) {
    return TEXTS.get("gossip.round", number);
  }

  static String of(JournalEvent.RoundEvent event) {
    return switch (event) {
      case JournalEvent.GossipChanged it ->
          TEXTS.get(it.isManual() ? "gossip.manual" : "move.gossip", of(it.mode()));
      case JournalEvent.GossipRoundBegan it -> TEXTS.get("gossip.began", it.round());
      case JournalEvent.GossipRoundEnded it -> TEXTS.get("gossip.ended", it.round());
      case JournalEvent.UselessRounds it -> TEXTS.get("gossip.useless", it.node(), it.count());
    };
  }
}
