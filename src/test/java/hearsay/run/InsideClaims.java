package hearsay.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.FrameFieldMap;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.DiscoverySnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import java.util.List;
import java.util.Map;

/// What the lecture "Inside a node" says about its runs.
record InsideClaims(Map<String, PlayedScene> scenes) {
  void check() {
    checkBytes();
    checkPull();
    checkCut();
    checkDiscovery();
    checkCrashes();
    checkLostUpdate();
  }

  private void checkBytes() {
    var click = scenes.get("A click becomes bytes");
    var lengths = lengths(click.after(1).waiting().getFirst());
    click.says(
        "# for the type, # for the version and # for the counter", lengths.toArray(Number[]::new));
    click.says(
        "Version # is higher than version #", version(click, 1, "n1"), version(click, 1, "n2"));
    click.says("others have version #", version(click, 3, "n2"));
    click.answers(
        "Version %d, counter %d".formatted(version(click, 4, "n1"), click.value(4, "n1")));
    assertThat(click.value(6, "n3")).isZero();
    click.says("gets # more clicks", version(click, 7, "n1") - version(click, 6, "n1"));
    click.answers(
        lengths(click.end().waiting().getFirst()).stream().mapToInt(it -> it).sum() + " bytes");
    click.says(
        "version # is #, and the counter # is #",
        version(click, 7, "n1"),
        Long.parseLong(Long.toHexString(version(click, 7, "n1"))),
        click.value(7, "n1"),
        Long.parseLong(Long.toHexString(click.value(7, "n1"))));
  }

  private void checkPull() {
    var pull = scenes.get("A lost PUSH");
    pull.answersIf(pull.value(7, "n3") == 0 && pull.value(8, "n3") == 1, "n3 asks its peers");
    pull.says("has type #", pull.after(6).waiting().getFirst().message().kind().code());
    assertThat(pull.after(7).waiting())
        .map(it -> it.message().kind())
        .containsExactly(MessageKind.PULL, MessageKind.PUSH);
    pull.says(
        "Version # is higher than n3's version #", version(pull, 7, "n1"), version(pull, 7, "n3"));
    pull.answersIf(pull.value(10, "n3") == pull.value(8, "n3"), "Nothing");
  }

  private void checkCut() {
    var cut = scenes.get("A link breaks");
    var link = new Link("n1", "n3");
    for (int step = 1; step <= 6; step++) {
      assertThat(cut.after(step).link(link).orElseThrow().openSockets()).isPositive();
    }
    cut.answersIf(cut.value(3, "n3") == 0 && cut.value(5, "n3") == 1, "It arrives late");
    assertThat(cut.after(9).link(link).orElseThrow().openSockets()).isZero();
    cut.answersIf(
        cut.after(7).waiting().stream().noneMatch(it -> it.link().equals(link)), "No, it is lost");
    assertThat(cut.value(10, "n3")).isEqualTo(cut.value(6, "n1"));
  }

  private void checkDiscovery() {
    var found = scenes.get("A new node joins");
    var peers = found.after(2).node("n4").orElseThrow().peers().keySet();
    found.answersIf(peers.containsAll(List.of("n1", "n2", "n3")), "Its peers' addresses");
    assertThat(found.value(2, "n4")).isOne();
    found.says("after # seconds", DiscoverySnapshot.lifetime(3).toSeconds());

    var alone = scenes.get("The discovery server fails");
    alone.answersIf(alone.after(2).isAgreed() && alone.value(2, "n3") == 1, "Yes");
    alone.answers(alone.value(3, "n4"));
    assertThat(alone.after(3).awaitsPeers("n4")).isTrue();
    assertThat(alone.agreed()).isOne();
  }

  private void checkCrashes() {
    var without = scenes.get("A crash without a log");
    without.says("gets # more clicks", without.value(4, "n1") - without.value(3, "n1"));
    without.says("restarts with #", without.value(6, "n1"));
    without.answers(without.agreed());
    without.says("# clicks are lost", clicks(without.end()) - without.agreed());

    var with = scenes.get("A crash with a log");
    with.says("gets # more clicks", with.value(5, "n1") - with.value(3, "n1"));
    with.answers(with.value(7, "n1"));
    assertThat(with.value(7, "n2")).isOne();
    assertThat(with.agreed()).isEqualTo(clicks(with.end()));
  }

  private void checkLostUpdate() {
    var lost = scenes.get("Clicks at the same moment");
    lost.answers(lost.agreed() + " everywhere");
    lost.says("version #, counter #", version(lost, 2, "n3"), lost.value(2, "n3"));
    lost.says("# clicks, but all nodes agree on #", clicks(lost.end()), lost.agreed());
  }

  /// The lengths of the fields that follow the sender's address.
  private static List<Integer> lengths(InFlightMessage flight) {
    var frame = Codec.encode(new Frame(new PeerAddress("127.0.0.1", 1), flight.message()));
    return FrameFieldMap.of(frame).stream().skip(2).map(FrameFieldMap.Field::length).toList();
  }

  private static long version(PlayedScene scene, int step, String node) {
    return scene.after(step).node(node).orElseThrow().state().version().longValue();
  }

  private static long clicks(ClusterSnapshot end) {
    return end.operations().acknowledged().values().stream().mapToLong(it -> it.increments()).sum();
  }
}
