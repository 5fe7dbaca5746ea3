package hearsay.teach.lesson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import hearsay.base.text.Approvals;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Command;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.story.CommandParser;
import hearsay.story.syntax.SyntaxException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "add 3 at n1",
        "subtract 1 at n2",
        "together n1 +1, n4 -2",
        "cut n1-n4, n2->n5",
        "split n1 n2 | n3 n4 n5",
        "heal n1-n4",
        "heal everything",
        "lose 30 % on n1-n4",
        "lose 2.5 % everywhere",
        "crash n2",
        "restart n2",
        "join",
        "join 30",
        "isolate n4",
        "start over",
        "start over with versioned",
        "leave n5",
        "amnesia on",
        "topology ring",
        "pause",
        "play",
        "remember before"
      })
  void theNotationIsGivenBackAsItWasRead(String notation) {
    assertThat(LessonCommands.parse(notation)).hasToString(notation);
  }

  @Test
  void everyCommandIsReadBackFromItsNotation() {
    long seed = System.nanoTime();
    var random = new Random(seed);
    for (int i = 0; i < 5_000; i++) {
      var command = any(random);

      assertThat(LessonCommands.parse(command.toString()))
          .as("seed %d: %s", seed, command)
          .isEqualTo(command);
    }
  }

  @Test
  void anArrowCutsOneDirection() {
    assertThat(LessonCommands.parse("cut n1->n2"))
        .isEqualTo(new Step.Cut(Set.of(new Link("n1", "n2"))));
    assertThat(LessonCommands.parse("cut n1-n2"))
        .isEqualTo(new Step.Cut(Set.of(new Link("n1", "n2"), new Link("n2", "n1"))));
  }

  @Test
  void whatIsWrongIsSaidWithItsColumn() {
    var table = new StringBuilder();
    for (var text :
        List.of(
            "ad 3 at n1",
            "add at n1",
            "add 0 at n1",
            "add 99999999999999999999 at n1",
            "add 3 n1",
            "add 3 at n1 n2",
            "add 3 at",
            "cut n1",
            "cut n1-n1",
            "split n1 n2",
            "split n1 | n2 n1",
            "together n1 +1, n1 -1",
            "lose 101 % everywhere",
            "lose 10 % anywhere",
            "topology rnig",
            "add 1 at n1, join",
            "crash #2",
            "join 1001",
            "start again",
            "start over with pm",
            "amnesia no")) {
      var error = catchThrowableOfType(SyntaxException.class, () -> LessonCommands.parse(text));
      table.append(text + "; " + error.column() + "; " + error.getMessage() + "\n");
    }

    Approvals.verify("lesson-command-errors", table.toString());
  }

  @Test
  @Tag("long")
  void noTextMakesTheReaderFailInAnotherWay() {
    long seed = System.nanoTime();
    var random = new Random(seed);
    var pieces =
        List.of(
            "add",
            "cut",
            "split",
            "together",
            "n1",
            "n2",
            "-",
            "->",
            "+",
            "3",
            "|",
            ",",
            " ",
            "%",
            "ü",
            "\n",
            "😀",
            ".");
    for (int i = 0; i < 20_000; i++) {
      var text = new StringBuilder();
      random
          .ints(random.nextInt(9), 0, pieces.size())
          .forEach(piece -> text.append(pieces.get(piece)).append(" "));
      try {
        LessonCommands.parse(text.toString());
      } catch (SyntaxException expected) {
        assertThat(expected.column()).as("seed %d: %s", seed, text).isBetween(1, text.length() + 1);
      }
    }
  }

  private static Command any(Random random) {
    return switch (random.nextInt(19)) {
      case 0 -> new Step.Operate(node(random), amount(random));
      case 1 -> {
        var amounts = new HashMap<String, Operation>();
        random
            .ints(1 + random.nextInt(4))
            .forEach(_ -> amounts.put(node(random), Operation.of(amount(random))));
        yield new Step.Together(amounts);
      }
      case 2 -> new Step.Cut(links(random, 1));
      case 3 -> new Step.Split(List.of(Set.of("n1", "n12"), Set.of("n3"), Set.of("n2", "n4")));
      case 4 -> new Step.Heal(links(random, 0));
      case 5 -> new Step.Lose(random.nextInt(1_001) / 1_000.0, links(random, 0));
      case 6 -> new Step.Crash(node(random));
      case 7 -> new Step.Restart(node(random));
      case 8 -> new Step.Join(1 + random.nextInt(1_000));
      case 9 -> new Step.Leave(node(random));
      case 10 -> new Step.Amnesia(random.nextBoolean());
      case 11 -> new Step.Rewire(Topology.values()[random.nextInt(Topology.values().length)]);
      case 12 -> new Step.Pause();
      case 13 -> new Step.Play();
      case 14 -> new Step.Isolate(node(random));
      case 15 -> new Command.StartOver(random.nextBoolean() ? Rule.VERSIONED : null);
      case 16 -> new Command.StartExternalNode();
      case 17 -> new Command.Wait();
      default -> new Command.Remember("m" + random.nextInt(100));
    };
  }

  private static String node(Random random) {
    return "n" + (1 + random.nextInt(12));
  }

  private static int amount(Random random) {
    return (1 + random.nextInt(1_000_000_000)) * (random.nextBoolean() ? 1 : -1);
  }

  private static Set<Link> links(Random random, int least) {
    var links = new HashSet<Link>();
    while (links.size() < least || random.nextBoolean()) {
      var link = new Link(node(random), node(random));
      if (!link.from().equals(link.to())) {
        links.add(link);
      }
    }
    return links;
  }

  @Test
  void pageForAuthorsHasEveryCommand() throws IOException {
    var page = Files.readString(Path.of("docs", "writing-lessons.md"));

    assertThat(CommandParser.VERBS).allMatch(verb -> page.contains("`" + verb));
  }
}
