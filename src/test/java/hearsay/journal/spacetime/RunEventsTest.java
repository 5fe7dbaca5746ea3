package hearsay.journal.spacetime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.cli.RootCommand;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Rule;
import hearsay.engine.net.http.Json;
import hearsay.journal.Journal;
import hearsay.journal.causality.Timestamp;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.NodeNames;
import hearsay.journal.file.Recording;
import hearsay.story.Stories;
import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.expression.Snapshots;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/// The diagram, lessons and `rule play --clocks` must agree with each other and with [StoryOracle].
class RunEventsTest {
  static Stream<Arguments> few() {
    return stories(0, 2);
  }

  static Stream<Arguments> many() {
    return stories(2, 12);
  }

  private static Stream<Arguments> stories(long from, long to) {
    return Rule.BUILT_IN.stream()
        .flatMap(rule -> LongStream.range(from, to).mapToObj(seed -> Arguments.of(rule, seed)));
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @MethodSource("few")
  @Tag("long")
  void everyUserOfTheEventsAgreesWithTheOracle(Rule rule, long seed) throws Exception {
    var oracle = new StoryOracle(rule, seed);
    var session = Stories.record(rule, oracle.story());

    checkDiagram(oracle, rule, session.journal());
    checkLessons(oracle, session);
    checkCommandLine(oracle, rule, session.journal());
  }

  @Tag("long")
  @ParameterizedTest(name = "{0}, seed {1}")
  @MethodSource("many")
  @Sweep.WholeOnly
  void theyAgreeOnManyMoreStories(Rule rule, long seed) throws Exception {
    everyUserOfTheEventsAgreesWithTheOracle(rule, seed);
  }

  @Test
  void anArrivalHasOneLabelForTheStateAfterAllThatItReleases() throws Exception {
    var story = "n1+10>m1 n1-1>m2 n1-2>m3 m3>n2 m2>n2 m1>n2";
    var journal = Stories.record(Rule.OPERATIONS_FIFO, story).journal();

    assertThat(Labels.ofEvents(journal, EventLabels.STATE)).endsWith("0", "0", "7", "", "");
    assertThat(Labels.ofEvents(journal, EventLabels.VERSION))
        .endsWith("(0, 0)", "(0, 0)", "(3, 0)", "", "");
    assertThat(Labels.ofEvents(journal, EventLabels.DETAIL))
        .map(text -> Stream.of("m2", "m3").filter(text::contains).collect(Collectors.joining()))
        .endsWith("m3", "m2m3", "", "", "");
  }

  @Test
  void detailsShowTheEntriesOfEventsAndMessagesAsVectors() throws Exception {
    var story = "nodes 3; n1+4 n1>m1 m1>n2 n2+7 n2-1>m2 m2>n3";
    var journal = Stories.record(Rule.PN, story).journal();

    assertThat(Labels.ofEvents(journal, EventLabels.DETAIL))
        .containsExactly(
            "(4, 0, 0)", "(4, 0, 0)", "(4, 0, 0)", "(4, 7, 0)", "(4, 7−1, 0)", "(0, 7−1, 0)");
    assertThat(Labels.ofArrows(journal, EventLabels.DETAIL))
        .containsExactly("m1 (4, 0, 0)", "m2 (0, 7−1, 0)");
  }

  @Test
  void detailsNameTheEntriesOnceANodeHasTwo() throws Exception {
    var journal = Stories.record(Rule.PN, "n1+4 n1>n2 n1:restart n1+2 n1>n2").journal();

    assertThat(Labels.ofEvents(journal, EventLabels.DETAIL)).endsWith("n1:4 n1′:2");
  }

  @Test
  void aWriteHasTheSameTimestampBeforeAndAfterItGetsARival() throws Exception {
    var journal = Stories.record(Rule.LWW, "n1+milk@20 n2+eggs@10 n2>n1 n1>n2").journal();

    assertThat(Labels.ofEvents(journal, EventLabels.DETAIL))
        .allMatch(it -> it.contains(it.contains("n1") ? "0:00.020" : "0:00.010"));
  }

  @Test
  void aRestartIsNoEventAndKeepsTheClocksButNotTheVersion() throws Exception {
    var journal = Stories.record(Rule.PN, "n1+1>m1 n1:restart n1>n2 m1>n2").journal();

    assertThat(Labels.ofEvents(journal, EventLabels.VECTOR))
        .containsExactly("(1, 0)", "(2, 0)", "(2, 1)", "(2, 2)");
    assertThat(Labels.ofEvents(journal, EventLabels.VERSION))
        .containsExactly("(1, 0)", "(0, 0)", "(0, 0)", "(1, 0)");
  }

  @Test
  void aManualMessageIsNotTakenForTheRedundantReplyToAnEarlierPull() throws Exception {
    var story = "nodes 2; manual off; round at n1; hold n1->n2; manual on; m1>n2 n2>n1";

    assertThat(Labels.ofEvents(Stories.record(Rule.OR_SET, story).journal(), EventLabels.VECTOR))
        .containsExactly("(1, 0)", "(1, 1)", "(1, 2)", "(2, 2)");
  }

  @Test
  void labelsDoNotDependOnWhichEventsWereLabelledBefore() throws Exception {
    var story = new StoryOracle(Rule.OPERATIONS_CAUSAL, 1).story();
    var journal = Stories.record(Rule.OPERATIONS_CAUSAL, story).journal();
    var run = RunEvents.of(journal, journal.end());
    var text = new LabelText(run.index(), FrameFilter.UPDATES, EventLabels.DETAIL);

    for (var events : List.of(run.events().reversed(), run.events())) {
      for (var it : events) {
        var fresh = DiagramReader.readAll(journal, journal.end());
        assertThat(text.of(it.event()))
            .isEqualTo(new LabelText(fresh, text.filter(), text.kind()).of(it.event()));
      }
    }
  }

  private static void checkDiagram(StoryOracle oracle, Rule rule, Journal journal) {
    var story = oracle.story();
    assertThat(Labels.ofEvents(journal, EventLabels.LAMPORT))
        .as(story)
        .isEqualTo(oracle.events.stream().map(it -> "" + it.lamport()).toList());
    assertThat(Labels.ofEvents(journal, EventLabels.VECTOR))
        .as(story)
        .isEqualTo(oracle.events.stream().map(it -> Timestamp.text(it.vector())).toList());
    assertThat(Labels.ofEvents(journal, EventLabels.VERSION))
        .map(text -> text.isEmpty() ? "" : certain(rule, parsed(text)).toString())
        .as(story)
        .isEqualTo(
            perArrival(
                oracle, oracle.events.stream().map(it -> certain(rule, it.version()).toString())));
    assertThat(Labels.ofArrows(journal, EventLabels.VERSION))
        .as(story)
        .isNotEmpty()
        .allSatisfy(text -> {
          var number = Integer.parseInt(text.split("\\D+", -1)[1]);
          var carried = StoryOracle.list(oracle.messages.get(number - 1).version());
          assertThat(certain(rule, parsed(text))).isEqualTo(certain(rule, carried));
        });
  }

  /// Moves the last text of each step to its first event, and leaves its other events without one.
  private static List<String> perArrival(StoryOracle oracle, Stream<String> perEvent) {
    var texts = perEvent.toArray(String[]::new);
    for (int i = texts.length - 1; i > 0; i--) {
      if (oracle.events.get(i).step() == oracle.events.get(i - 1).step()) {
        texts[i - 1] = texts[i];
        texts[i] = "";
      }
    }
    return List.of(texts);
  }

  /// Equal states of the versioned counter can come from different updates. Once all nodes have
  /// seen one such set of updates, the journal credits them all with it, so only the sum is fixed.
  private static List<Long> certain(Rule rule, List<Long> version) {
    return rule == Rule.VERSIONED ? List.of(version.stream().reduce(0L, Long::sum)) : version;
  }

  /// Reads the vector at the end of a label.
  private static List<Long> parsed(String label) {
    var entries = label.substring(label.indexOf('(') + 1, label.length() - 1);
    return Stream.of(entries.split(", ", -1)).map(Long::valueOf).toList();
  }

  /// Asks after every step about its last event, and compares that with each node's last.
  private static void checkLessons(StoryOracle oracle, Recording session) {
    var latest = new HashMap<Integer, StoryOracle.Event>();
    for (int i = 0; i < oracle.events.size(); i++) {
      var event = oracle.events.get(i);
      latest.put(event.node(), event);
      if (i + 1 < oracle.events.size() && oracle.events.get(i + 1).step() == event.step()) {
        continue;
      }
      var now = session.journal().snapshotAt(session.bookmarks().get(event.step()).position());
      var snapshots = new Snapshots(now, Map.of(), session.journal());
      var node = "n" + (event.node() + 1);
      var where = "step %d of %s".formatted(event.step() + 1, oracle.story());
      assertThat(Expression.parse("lamport(" + node + ")").evaluate(snapshots).text())
          .as(where)
          .isEqualTo("" + event.lamport());
      assertThat(Expression.parse("vector(" + node + ")").evaluate(snapshots).text())
          .as(where)
          .isEqualTo(Timestamp.text(event.vector()));
      for (var other : latest.values()) {
        int k = other.node();
        assertThat(Expression.parse("precedes(n%d, %s)".formatted(k + 1, node)).holds(snapshots))
            .as(where)
            .isEqualTo(k != event.node() && other.vector().get(k) <= event.vector().get(k));
      }
    }
  }

  private static void checkCommandLine(StoryOracle oracle, Rule rule, Journal journal) {
    var out = new StringWriter();
    var writer = new PrintWriter(out, true);
    String[] command = {
      "rule", "play", rule.keyword(), oracle.story(), "--labels=detail", "--json"
    };
    assertThat(RootCommand.execute(writer, writer, command)).as("%s", out).isZero();
    var events = Json.parse(out.toString().getBytes(UTF_8)).get("events").valueStream().toList();

    assertThat(events)
        .map(it ->
            List.of(
                it.get("node").asString(),
                it.path("name").asString(""),
                it.get("lamport").asLong(),
                numbers(it.get("vector")),
                certain(rule, numbers(it.get("version")))))
        .as(oracle.story())
        .isEqualTo(
            oracle.events.stream()
                .map(it ->
                    List.of(
                        "n" + (it.node() + 1),
                        it.name(),
                        it.lamport(),
                        it.vector(),
                        certain(rule, it.version())))
                .toList());
    assertThat(
            perArrival(
                oracle, events.stream().map(it -> Timestamp.text(numbers(it.get("version"))))))
        .as(oracle.story())
        .isEqualTo(Labels.ofEvents(journal, EventLabels.VERSION));
    assertThat(perArrival(oracle, events.stream().map(it -> shown(it.get("value")))))
        .as(oracle.story())
        .isEqualTo(Labels.ofEvents(journal, EventLabels.STATE));
    var details =
        events.stream().map(it -> it.get("detail").valueStream().map(JsonNode::asString).toList());
    assertThat(perArrival(oracle, details.map(it -> String.join("\n", it))))
        .as(oracle.story())
        .isEqualTo(Labels.ofEvents(journal, EventLabels.DETAIL));
  }

  private static List<Long> numbers(JsonNode array) {
    return array.valueStream().map(JsonNode::asLong).toList();
  }

  private static String shown(JsonNode value) {
    if (value.isNumber()) {
      return NodeNames.number(value.bigIntegerValue());
    }
    var keywords = value.valueStream().map(JsonNode::asString).toList();
    return CartNames.items(
        Arrays.stream(Item.values())
            .filter(item -> keywords.contains(item.keyword()))
            .collect(Collectors.toSet()));
  }
}
