package hearsay.journal.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.protocol.StateDigest;
import hearsay.journal.Story;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class NewsTest {
  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void aFrameIsNewsUntilItsReceiverKnows(Rule rule) {
    var story = Story.of(rule, "n1", "n2", "n3").click("n1", 1);
    var first = story.send("n1", "n2");
    var second = story.send("n1", "n2");
    var other = story.send("n1", "n3");

    assertThat(isNews(story, second)).isTrue();

    story.deliver(first);

    assertThat(isNews(story, second)).isFalse();
    assertThat(isNews(story, other)).isTrue();
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void onceAllAgreeNothingThatStillFliesIsNews(Rule rule) {
    var story = Story.of(rule, "n1", "n2", "n3").click("n1", 1).tell("n1", "n2").tell("n1", "n3");

    story.send("n2", "n3");
    story.send("n3", "n2");

    assertThat(story.snapshot().flights().values())
        .noneMatch(story.snapshot()::wouldChangeReceiver);
  }

  @Test
  void aDigestTellsOfNoOperation() {
    var story = Story.of(Rule.PN, "n1", "n2").click("n1", 1);
    var summary = StateDigest.of(new ActorId("n1", 1), story.node("n1").state().asCounter());

    assertThat(isNews(story, story.send("n1", "n2", new Message.Digest(summary)))).isFalse();
  }

  @Test
  void aStateThatWillBeRefusedIsNoNews() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2").click("n1", 1).click("n2", 1);

    assertThat(isNews(story, story.send("n1", "n2"))).isFalse();
  }

  @Test
  void nothingIsNewsToACrashedNode() {
    var story = Story.of(Rule.PN, "n1", "n2").click("n1", 1);
    var last = story.send("n1", "n2");

    assertThat(isNews(story.crash("n2"), last)).isFalse();
  }

  @Test
  void nothingIsNewsToAForeignNodeThatSaysTheSame() {
    var stranger = new PeerAddress("127.0.0.1", 9001);
    var visitor = new ActorId("visitor", 1);
    var story = Story.of(Rule.PN, "n1").click("n1", 1);
    story.happens(
        new JournalEvent.NodeStarted(
            stranger.toString(), stranger, visitor, PnCounter.empty(), true));
    var first = story.send("n1", stranger.toString());
    assertThat(isNews(story, first)).isTrue();

    var summary = StateDigest.of(visitor, story.node("n1").state().asCounter());
    story.send(stranger.toString(), "n1", new Message.Digest(summary));

    assertThat(isNews(story, first)).isFalse();
  }

  private static boolean isNews(Story story, FrameKey frame) {
    return story.snapshot().wouldChangeReceiver(story.snapshot().flights().get(frame));
  }
}
