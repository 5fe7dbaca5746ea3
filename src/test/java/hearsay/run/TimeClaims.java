package hearsay.run;

import static hearsay.engine.crdt.Item.EGGS;
import static hearsay.engine.crdt.Item.MILK;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.PnCounter;
import hearsay.journal.snapshot.Broadcasts;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// What the lecture "Time and order" says about its runs.
record TimeClaims(Map<String, PlayedScene> scenes) {
  void check() {
    checkWallClocks();
    checkLamportClocks();
    checkVectorClocks();
    checkFifo();
    checkCausalOrder();
  }

  private void checkWallClocks() {
    var skewed = scenes.get("A cart with timestamps");
    skewed.answersIf(skewed.cart(3).equals(List.of(MILK)), "Only milk");
    var perfect = scenes.get("Perfect clocks");
    perfect.answersIf(perfect.cart(4).equals(List.of(EGGS)), "Only eggs");

    var paths = scenes.get("Who could have known?");
    paths.answersIf(
        paths.time("a").isBefore(paths.time("e")) && paths.areConcurrent("b", "e"), "Only a");
  }

  private void checkLamportClocks() {
    var lamport = scenes.get("Counting events");
    long sent = lamport.time("c").lamport();
    long own = lamport.time("d").lamport();
    long arrival = lamport.time("e").lamport();
    lamport.says("Ben is at #", own);
    lamport.says("sent at #", sent);
    lamport.answers(arrival);
    lamport.says("own number + #", sent - lamport.time("b").lamport());
    lamport.says("message's) + #", arrival - Math.max(own, sent));
    lamport.says("It gets #", arrival);
    lamport.says("the number #, and e has #", lamport.time("f").lamport(), arrival);
    assertThat(lamport.time("f").lamport()).isEqualTo(own);
    lamport.answersIf(
        lamport.areConcurrent("f", "e") && lamport.time("d").isBefore(lamport.time("e")),
        "Possibly");
  }

  private void checkVectorClocks() {
    var vector = scenes.get("A count for each person");
    vector.saysVector("Ben is at", "c");
    vector.saysVector("sent at", "b");
    vector.answers(
        vector.vector("d").stream()
            .map(Object::toString)
            .collect(Collectors.joining(", ", "(", ")")));
    vector.says("adds #", vector.time("d").count("n2") - vector.time("c").count("n2"));
    vector.saysVector("Compare b", "b");
    vector.saysVector("with g", "g");
    assertThat(vector.time("b").isBefore(vector.time("g"))).isTrue();
    vector.saysVector("compare f", "f");
    vector.saysVector("with g", "g");
    vector.answersIf(vector.areConcurrent("f", "g"), "Neither");
  }

  private void checkFifo() {
    var arrival = scenes.get("A deposit and a withdrawal");
    arrival.says("deposits €#", arrival.value(1, "n1"));
    arrival.answers(arrival.value(3, "n2"));
    arrival.says("Rome shows #", arrival.value(3, "n2"));
    assertThat(arrival.agreed()).isZero();

    var fifo = scenes.get("Numbered messages");
    fifo.says("deposits €#", fifo.value(1, "n1"));
    fifo.answersIf(fifo.value(3, "n2") == 0 && fifo.agreed() == 0, "Hold it back");
    fifo.says("still shows #", fifo.value(3, "n2"));
  }

  private void checkCausalOrder() {
    var fifo = scenes.get("A joint account");
    fifo.says("deposits €#", fifo.value(1, "n1"));
    fifo.answers(fifo.value(4, "n3"));
    fifo.says("Oslo shows #", fifo.value(4, "n3"));

    var causal = scenes.get("Messages with vectors");
    causal.says("deposits €#", causal.value(1, "n1"));
    var broadcasts = causal.after(4).broadcasts().orElseThrow();
    var oslo = causal.after(4).node("n3").orElseThrow();
    var m2 = broadcasts.buffer(oslo).buffered().getFirst();
    var delivered = broadcasts.buffer(oslo).vector();
    causal.says("V = (#, #, #)", entries(broadcasts, m2.vector()));
    causal.says("D is (#, #, #)", entries(broadcasts, delivered));
    causal.says("V = D + #", m2.number() - delivered.tally(m2.author()).increments());
    var awaited = broadcasts.awaited(oslo, m2).stream().map(it -> it.author().name()).toList();
    causal.answersIf(awaited.equals(List.of("n1")), "Only Paris's");
    assertThat(List.of(causal.value(4, "n3"), causal.value(5, "n3")))
        .as("no debt")
        .containsOnly(0L);
    causal.says("asks for €#", causal.value(5, "n1") - causal.value(6, "n1"));
    causal.answers("All " + causal.agreed());
    causal.says("All show #", causal.agreed());
  }

  private static Number[] entries(Broadcasts broadcasts, PnCounter vector) {
    return broadcasts.columns().stream()
        .map(it -> vector.tally(it).increments())
        .toArray(Number[]::new);
  }
}
