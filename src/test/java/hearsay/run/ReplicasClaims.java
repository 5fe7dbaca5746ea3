package hearsay.run;

import static hearsay.engine.crdt.Item.EGGS;
import static hearsay.engine.crdt.Item.MILK;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.ClientRequest.Status;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// What the lecture "Replicas, CRDTs and CAP" says about its runs.
record ReplicasClaims(Map<String, PlayedScene> scenes) {
  void check() {
    checkSpreading();
    checkVersions();
    checkEntries();
    checkOcean();
    checkQuorums();
    checkCarts();
    checkLastSeat();
  }

  private void checkSpreading() {
    var likes = scenes.get("Likes on three servers");
    var read = likes.after(2).requests().lastRead("n3").orElseThrow();
    likes.says("on # servers", likes.nodes());
    likes.answersIf(read.status() == Status.STALE, "No like yet");
    likes.says("Ben reads #", read.value().orElseThrow());
    assertThat(likes.end().requests().lastRead("n3").orElseThrow().status())
        .isNotEqualTo(Status.STALE);
    assertThat(likes.agreed()).isOne();

    var cable = scenes.get("A broken cable");
    cable.says("# servers each", cable.nodes());
    cable.answersIf(cable.agreed() == 2, "Soon");
    assertThat(connections(cable.after(1), new Link("n1", "n3"))).isPositive();
    assertThat(connections(cable.end(), new Link("n1", "n3"))).isZero();
  }

  private void checkVersions() {
    var lost = scenes.get("The highest version wins");
    var version = lost.end().node("n1").orElseThrow().state().version();
    long likes =
        lost.end().operations().acknowledged().values().stream()
            .mapToLong(it -> it.increments())
            .sum();
    lost.says(
        "count + #, version + #",
        lost.value(1, "n1"),
        lost.after(1).node("n1").orElseThrow().state().version());
    lost.answers(lost.agreed() + " everywhere");
    lost.says("version #, so", version);
    lost.says("version # with the count #", version, lost.agreed());
    lost.says("# likes, but all servers agree on #", likes, lost.agreed());
  }

  private void checkEntries() {
    var merge = scenes.get("An entry for each server");
    merge.says("own entry + #", merge.value(1, "n2"));
    merge.says("n1 gets # likes", merge.value(3, "n1"));
    merge.answers(merge.value(5, "n2"));
    merge.says(
        "entry is #, and n2 already knows that it is #",
        merge.value(2, "n1"),
        merge.value(3, "n1"));
    merge.says("still shows #", merge.value(5, "n2"));
    merge.answers(merge.value(8, "n1"));
    assertThat(merge.agreed()).isEqualTo(merge.value(7, "n1"));
  }

  private void checkOcean() {
    var ocean = scenes.get("The ocean cable fails");
    ocean.answersIf(ocean.after(3).operations().acknowledged().size() == 2, "All of them");
    ocean.says(
        "America gets # like, and Europe gets #", ocean.value(3, "n4"), ocean.value(3, "n3"));
    ocean.answers(ocean.agreed());
    ocean.says("All # likes", ocean.agreed());
  }

  private void checkQuorums() {
    var bank = scenes.get("Ask a majority");
    var requests = bank.end().requests();
    var deposit = requests.lastWrite("n1").orElseThrow();
    var ana = requests.lastRead("n4").orElseThrow();
    var ben = requests.lastRead("n3").orElseThrow();
    bank.says("on # servers", bank.nodes());
    bank.says("waits for #", deposit.required());
    bank.says("€# at n1. All # servers", bank.value(2, "n1"), deposit.answers());
    bank.says("with # servers in America, and Ben with #", ana.answers(), ben.answers());
    bank.answersIf(ana.value().isPresent() && ben.value().isEmpty(), "Only Ana");
    bank.says("only # servers", ben.answers());
    bank.says("Ana reads €#", ana.value().orElseThrow());
    bank.says("the stale #", bank.value(4, "n3"));
    assertThat(deposit.status()).isEqualTo(Status.CONFIRMED);

    var timeout = scenes.get("The deposit that timed out");
    timeout.says("deposits €#", timeout.value(2, "n2"));
    timeout.answers("€" + timeout.agreed());
    timeout.says("It is €#", timeout.agreed());
    assertThat(timeout.after(2).requests().lastWrite("n2").orElseThrow().status())
        .isEqualTo(Status.UNKNOWN);
  }

  private void checkCarts() {
    var siblings = scenes.get("A shopping cart");
    siblings.answersIf(Set.copyOf(siblings.cart(5)).equals(Set.of(MILK, EGGS)), "Milk and eggs");

    var tags = scenes.get("A tag for each add");
    assertThat(tags.cart(4)).containsOnly(EGGS);
    tags.answersIf(tags.cart(8).equals(List.of(EGGS)), "Eggs");
  }

  private void checkLastSeat() {
    var seat = scenes.get("The last seat");
    var buyers = List.of("n2", "n3");
    var reads = buyers.stream().map(it -> seat.after(3).requests().lastRead(it).orElseThrow());
    var sales = buyers.stream().map(it -> seat.end().requests().lastWrite(it).orElseThrow());
    seat.says("on # servers", seat.nodes());
    seat.says("has # seat left", seat.value(1, "n2"));
    seat.says("subtracts #", (seat.value(1, "n2") - seat.agreed()) / buyers.size());
    assertThat(reads)
        .allMatch(it -> it.required() == 2 && it.status() != Status.STALE)
        .allSatisfy(it -> assertThat(it.value().orElseThrow()).isOne());
    seat.answersIf(
        sales.allMatch(it -> it.required() == 2 && it.status() == Status.CONFIRMED), "Both");
    seat.says("the count is #", seat.agreed());
    assertThat(seat.agreed()).isEqualTo(-1);
  }

  private static int connections(ClusterSnapshot now, Link link) {
    return Stream.of(link, link.reversed())
        .mapToInt(it -> now.link(it).orElseThrow().openSockets())
        .sum();
  }
}
