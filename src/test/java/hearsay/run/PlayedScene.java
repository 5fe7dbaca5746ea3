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
import hearsay.story.Cue;
import hearsay.story.Press;
import hearsay.story.StoryException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What a scene of a lecture said, and what its nodes did. Steps count from 1.
final class PlayedScene {
  /// The start of a scene's first note. It is a plan, and no claim about the run.
  private static final Pattern MINUTES = Pattern.compile("^\\d+ minutes?\\.");

  /// The year of a publication on a board.
  private static final Pattern YEAR = Pattern.compile("\\(\\d{4}\\)");

  private final StatedNumbers numbers;
  private final Queue<Press.Question> unanswered = new ArrayDeque<>();
  private final Journal journal;
  private final List<ClusterSnapshot> states = new ArrayList<>();

  private PlayedScene(Run run) {
    journal = run.journal();
    var presses = run.presses();
    presses.stream()
        .filter(it -> it.kind() == Press.Kind.ASK)
        .map(Press::question)
        .forEach(unanswered::add);
    var words =
        presses.stream().map(it -> it.text() + "\n" + MINUTES.matcher(it.note()).replaceFirst(""));
    var boards =
        presses.stream()
            .flatMap(it -> it.board().lines().stream())
            .distinct()
            .map(it -> YEAR.matcher(it).replaceAll("").replaceAll(" +", " "));
    var explanations =
        unanswered.stream().flatMap(it -> it.choices().stream()).map(Cue.Choice::why);
    numbers =
        new StatedNumbers(
            Stream.of(words, boards, explanations).flatMap(it -> it).collect(joining("\n")));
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
        var states = scenes.sequencedValues().getLast().states;
        while (states.size() <= press.taken()) {
          states.add(place.run().before(states.size()).snapshot());
        }
      } while (lecturer.next());
    }
    return scenes;
  }

  /// See [StatedNumbers#check].
  void says(String phrase, Number... actual) {
    numbers.check(phrase, actual);
  }

  /// Checks that the scene's next question has this right choice, which comes from the run, and no
  /// other.
  void answers(Object actual) {
    var question = unanswered.remove();
    assertThat(question.choices())
        .as(question.text())
        .allMatch(it -> it.isRight() == it.text().equals(actual.toString().replace('-', '−')));
  }

  /// Like [#answers], for a choice that is right if the run meets a condition.
  void answersIf(boolean isSo, String choice) {
    assertThat(isSo).as(choice).isTrue();
    answers(choice);
  }

  /// The lines with a number, and the questions, that have had no check.
  List<String> unchecked() {
    return Stream.concat(
            numbers.uncheckedLines().stream(), unanswered.stream().map(Press.Question::text))
        .toList();
  }

  void saysVector(String before, String event) {
    says(before + " (#, #, #)", vector(event).toArray(Number[]::new));
  }

  List<? extends Number> vector(String event) {
    return time(event).vector(List.of("n1", "n2", "n3"));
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

  /// Counts the running nodes that have the update after a step.
  long informed(int step) {
    return after(step).running().stream().filter(it -> it.state().hasUpdate()).count();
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
