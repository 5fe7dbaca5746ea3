package hearsay.run;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.Item;
import hearsay.journal.Journal;
import hearsay.journal.causality.Timestamp;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.SpreadCurve;
import hearsay.journal.spacetime.RunEvents;
import hearsay.story.Press;
import hearsay.story.StoryException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// What a scene of a lecture said, and what its nodes did. Steps count from 1.
final class PlayedScene {
  /// The start of a scene's first note. It is a plan, and no claim about the run.
  private static final Pattern MINUTES = Pattern.compile("^(\\d+) minutes\\.");

  final StatedNumbers numbers;
  private final Journal journal;
  private final List<ClusterSnapshot> states = new ArrayList<>();

  private PlayedScene(Run run) {
    journal = run.journal();
    numbers =
        new StatedNumbers(
            run.presses().stream()
                .map(it -> it.text() + "\n" + MINUTES.matcher(it.note()).replaceFirst(""))
                .collect(joining("\n")));
  }

  /// Presses *Next* through a lecture, and returns its scenes by title.
  static Map<String, PlayedScene> playAll(String text) throws StoryException {
    var scenes = new LinkedHashMap<String, PlayedScene>();
    try (var lecturer = new Lecturer()) {
      lecturer.open(text);
      do {
        var place = lecturer.run.script().place();
        Press press = lecturer.outline().press().orElseThrow();
        if (press.kind() == Press.Kind.SCENE) {
          assertThat(scenes.put(press.text(), new PlayedScene(place.run()))).isNull();
        }
        if (!press.hasWords()) {
          scenes.sequencedValues().getLast().states.add(place.snapshot());
        }
      } while (lecturer.next());
    }
    return scenes;
  }

  /// See [StatedNumbers#check].
  void says(String phrase, Number... actual) {
    numbers.check(phrase, actual);
  }

  void saysVector(String before, String event) {
    var vector = time(event).vector(List.of("n1", "n2", "n3"));
    says(before + " (#, #, #)", vector.toArray(Number[]::new));
  }

  ClusterSnapshot after(int step) {
    return states.get(step);
  }

  ClusterSnapshot end() {
    return states.getLast();
  }

  int nodes() {
    return end().replicaCount();
  }

  long value(int step, String node) {
    return after(step).node(node).orElseThrow().state().asCounter().value().longValue();
  }

  /// Returns the value on which all nodes have ended.
  long agreed() {
    assertThat(end().isAgreed()).isTrue();
    return value(states.size() - 1, "n1");
  }

  /// Returns the cart that all nodes show after a step.
  List<Item> cart(int step) {
    var carts = after(step).running().stream().map(it -> ((CartState) it.state()).items()).toList();
    assertThat(carts).containsOnly(carts.getFirst());
    return List.copyOf(carts.getFirst());
  }

  SpreadCurve curve() {
    return end().rounds().curve().orElseThrow();
  }

  Timestamp time(String event) {
    return RunEvents.of(journal, end().position()).events().stream()
        .filter(it -> it.event().name().equals(event))
        .findFirst()
        .orElseThrow()
        .time();
  }

  boolean areConcurrent(String event, String other) {
    return !time(event).isBefore(time(other)) && !time(other).isBefore(time(event));
  }
}
