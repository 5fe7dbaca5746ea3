package hearsay.story;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.Command;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StoryTest {
  @TempDir private Path directory;

  private static List<Command> commands(String text) throws StoryException {
    return Story.parse(text).entries().stream().map(Story.Entry::command).toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "add milk at n1 @5",
        "together n1 +milk, n2 -eggs @-7",
        "faults everywhere none",
        "faults n1-n2, n1->n3 cut latency 0.5 ms jitter 20 ms | n2->n3 loss 5 % duplication 1.5 %"
            + " reordering 100 %",
        "hold n1->n2",
        "receive n2->n1",
        "drop n1->n2",
        "duplicate n1->n2",
        "round at n2",
        "round everywhere",
        "leave n2 n3"
      })
  void lessonsAndStoriesReadACommandAsItIsWritten(String text) throws StoryException {
    var command = CommandParser.parse(text);

    assertThat(command).hasToString(text);
    assertThat(commands("manual off; " + text)).containsExactly(command);
  }

  @Test
  void openingCommandsAreTheSetupAndLaterOnesAreSteps() throws StoryException {
    var story =
        Story.parse(
            "manual off; seed -7; bug early-ack; log on; consistency majority; topology random;"
                + " nodes 6; rule operations fifo; n1+1; topology ring; wait; manual on");

    assertThat(story.rule()).isEqualTo(Rule.OPERATIONS_FIFO);
    assertThat(story.setup(ClusterSettings.of(1)))
        .isEqualTo(
            new ClusterSettings(6, Rule.PN, Topology.RANDOM, 0, -7)
                .withLog(true)
                .withBug(InjectedBug.EARLY_ACK)
                .withConsistency(Consistency.MAJORITY));
    assertThat(story.entries())
        .extracting(Story.Entry::command)
        .containsExactly(
            new Step.Operate("n1", Operation.of(1), 1L),
            new Step.Rewire(Topology.RING),
            new Step.SetManual(true));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "n1\nadd\nmilk\n>\nm1;m1;>n2\nn1\nrestart\nn1\n<-\nn2",
        "n1;adds milk>m1\r\n\r\nm1 ->\n n2, n1:\nrestart; n2>n1.",
        "n1+\nmilk >m1 m1>n2 A;restarts;B>A"
      })
  void separatorsMayStandWithinAShortStep(String text) throws StoryException {
    assertThat(commands(text)).isEqualTo(commands("n1+milk>m1 m1>n2 n1:restart n2>n1"));
  }

  @Test
  void receiversDuplicatesAndTimesComeFromTheWholeStory() throws StoryException {
    var one = Operation.of(1);

    assertThat(
            commands(
                "n1+1>m1; crash n4; n1+1>m2 n1+1>m3 m1>n2; drop m1 to n3; m1>n2; keep m2;"
                    + " keep m3 to n4"))
        .containsExactly(
            new Step.Update("n1", one, 1L, "m1", List.of("n2", "n3")),
            new Step.Crash("n4"),
            new Step.Update("n1", one, 3L, "m2", null),
            new Step.Update("n1", one, 4L, "m3", List.of("n4")),
            new Step.DeliverCopy("m1", "n2"),
            new Step.Drop("m1", "n3"),
            new Step.Deliver("m1", "n2"));
  }

  @Test
  void onlyAStepAfterAnotherInAutomaticModeCanBeConcurrent() throws StoryException {
    var story =
        Story.parse(
            "manual off; meanwhile n1+1; meanwhile n2+1; hold n1->n2; n1+1; wait; meanwhile n1+1;"
                + " meanwhile manual on; meanwhile n1+1");

    assertThat(story.entries())
        .extracting(Story.Entry::isConcurrent)
        .containsExactly(false, true, true, false, false, true, false);
    assertThat(story.group(0)).hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "visit",
        "wait until settled",
        "remember before",
        "rule pn",
        "log on",
        "rule evil.py",
        "join 10",
        "crash n4",
        "crash n13",
        "add 10001 at n1",
        "hold n1->n2",
        "keep m2",
        "keep m1 to n1",
        "drop m2 to n2",
        "faults everywhere latency 3601 s",
        "faults everywhere loss 1 % loss 2 %",
        "crash n1 n2",
        "meanwhile"
      })
  void errorNamesTheLineAndTheCommand(String command) {
    assertThatThrownBy(() -> Story.parse("nodes 3\n# comment\nn1+1>m1\n" + command + "\nn1+1"))
        .isInstanceOf(StoryException.class)
        .hasMessageContaining("line 4")
        .hasMessageContaining(command);
  }

  @Test
  void nodesThatJoinCountEvenIfOthersLeave() throws StoryException {
    assertThat(commands("nodes 11; leave n1 n2; join; n12+1")).hasSize(3);
    assertThatThrownBy(() -> Story.parse("nodes 11; leave n1 n2; join; join"))
        .hasMessage(StoryException.atStep("step.crowded", 3, "join", 12).getMessage());
  }

  @ParameterizedTest
  @CsvSource({
    "OR_SET, log on; n1+milk, log on",
    "VERSIONED, consistency majority; n1+1, consistency majority",
    "PN, bug sums; consistency majority, consistency majority",
    "VERSIONED, bug sums; n1+1, bug sums",
    "LWW, n1+milk; read at n1, read at n1",
    "PN, clock n1 1 s fast, clock n1",
    "PN, n1+1; start over with lww; n2+1, n2+1"
  })
  void checkNamesWhatDoesNotSuitTheRule(Rule rule, String text, String command) throws Exception {
    var story = Story.parse(text);

    assertThatThrownBy(() -> story.check(rule)).hasMessageContaining(command);
  }

  @ParameterizedTest
  @CsvSource({"UTF-8, \ufeff", "UTF-8, ''", "UTF-16LE, \ufeff", "UTF-16BE, \ufeff"})
  void fileIsReadHoweverAnEditorSavedIt(Charset charset, String mark) throws Exception {
    var text =
        "Rule Or–Set  # Grüße; n9+milk\r\n\r\n\t“N1+Milk –> M1”\r\nCut\u00a0A–B, n2 –> N3.\rm1>n3";
    var file = Files.writeString(directory.resolve("DEMO.STORY"), mark + text, charset);

    var story = StoryFile.read(file).only();

    var clean = Story.parse("rule or-set; n1+milk>m1; cut n1-n2, n2->n3; m1>n3");
    assertThat(story)
        .extracting(Story::rule, Story::seed, Story::opening)
        .containsExactly(clean.rule(), clean.seed(), clean.opening());
    assertThat(story.entries()).isEqualTo(clean.entries());
  }

  @Test
  void fileWithAnAddedExtensionIsRead() throws Exception {
    var file = directory.resolve("demo.story.txt");
    StoryFile.write(file, "n1+1\n");

    assertThat(StoryFile.read(file).stories().getFirst().entries()).hasSize(1);
  }
}
