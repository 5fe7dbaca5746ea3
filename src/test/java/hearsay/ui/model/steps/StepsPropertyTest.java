package hearsay.ui.model.steps;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.Host;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Topology;
import hearsay.journal.file.RecordingFile;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.setup.ComparisonVariant;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Drives the window's model with random actions, Back and Next in every mode. The first seed runs
/// on real threads and sockets, and the others in memory.
@Tag("long")
class StepsPropertyTest {
  private static final int PRESSES = 24;
  private static final int SEEDS = 4;

  /// Each mode is one in which timing plays no part, as long as gossip settles between steps.
  enum Mode {
    AUTOMATIC(Rule.PN, false),
    AUTOMATIC_CART(Rule.OR_SET, false),
    MANUAL(Rule.PN, true),
    MANUAL_QUORUMS(Rule.PN, true),
    MANUAL_CART(Rule.SIBLINGS, true),
    MANUAL_OPERATIONS(Rule.OPERATIONS_CAUSAL, true),
    STORY(Rule.PN, true),
    RECORDING(Rule.PN, true),
    COMPARISON(Rule.PN, true),
    AUTOMATIC_COMPARISON(Rule.OR_SET, false);

    final Rule rule;
    final boolean isManual;

    Mode(Rule rule, boolean isManual) {
      this.rule = rule;
      this.isManual = isManual;
    }
  }

  private record Action(String name, Consumer<LabViewModel> run) {
    @Override
    public String toString() {
      return name;
    }
  }

  /// The steps that an action has replaced, which return when Back goes over it.
  private record Detour(int index, List<Action> replaced) {}

  @TempDir Path folder;

  private Host host = Host.SYSTEM;

  static Stream<Arguments> modesAndSeeds() {
    return Stream.of(Mode.values())
        .flatMap(
            mode -> IntStream.rangeClosed(1, SEEDS).mapToObj(seed -> Arguments.of(mode, seed)));
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @MethodSource("modesAndSeeds")
  @Sweep.Sample(every = 3)
  void backAndNextAgreeWithARunOfTheStepsThatRemain(Mode mode, int seed) throws IOException {
    host = seed == 1 ? Host.SYSTEM : new MemoryHost(seed);
    var random = new Random(31L * seed + mode.name().hashCode());
    try (var user = start(mode)) {
      List<Action> line = prepare(mode, user, random);
      var detours = new ArrayDeque<Detour>();
      int offset = user.list().taken();
      int taken = 0;
      for (int press = 0; press < PRESSES; press++) {
        int choice = random.nextInt(10);
        if (choice < 3 && taken > 0) {
          var before = user.pictures();
          user.back();
          taken--;
          if (!detours.isEmpty() && detours.peek().index() == taken) {
            line = detours.pop().replaced();
          } else if (random.nextBoolean()) {
            user.next();
            taken++;
            assertThat(user.pictures()).as("Back and Next after %s", line).isEqualTo(before);
          }
        } else if (choice < 5 && taken < line.size()) {
          user.next();
          taken++;
        } else {
          var action = randomAction(mode, user, random);
          user.act(action.run());
          if (user.list().taken() > offset + taken) {
            if (taken < line.size()) {
              detours.push(new Detour(taken, line));
            }
            line = Stream.concat(line.stream().limit(taken++), Stream.of(action)).toList();
          }
        }
        assertThat(user.list().taken()).as("after %s", line).isEqualTo(offset + taken);
        var run = user.model.timeline().run();
        int setAside =
            run.scene().isStory() && run.isImprovised()
                ? run.scene().steps().size() - run.planned()
                : 0;
        assertThat(user.list().steps())
            .as("after %s", line)
            .hasSize(offset + line.size() + setAside);
      }
      checkAgainstPlainRun(mode, user, line.subList(0, taken));
      checkCopy(user);
    }
  }

  private void checkAgainstPlainRun(Mode mode, Presenter user, List<Action> actions)
      throws IOException {
    try (var plain = start(mode)) {
      actions.forEach(action -> plain.act(action.run()));

      assertThat(user.pictures()).as("after %s", actions).isEqualTo(plain.pictures());
    }
  }

  private void checkCopy(Presenter user) throws IOException {
    var story = user.copy();
    try (var audience =
        new Presenter(ClusterSettings.of(5).withRule(Rule.VERSIONED).withHost(host))) {
      audience.open(story);
      while (audience.list().taken() < audience.list().steps().size()) {
        int before = audience.list().taken();
        audience.next();
        assertThat(audience.list().taken())
            .as("%s: %s", story, audience.lab.caption())
            .isGreaterThan(before);
      }

      assertThat(audience.pictures().getFirst()).as(story).isEqualTo(user.pictures().getFirst());
    }
  }

  private Presenter start(Mode mode) throws IOException {
    var user =
        new Presenter(
            new ClusterSettings(3, mode.rule, Topology.MESH, 0, 1)
                .withManual(mode.isManual)
                .withHost(host));
    switch (mode) {
      case MANUAL_QUORUMS -> user.act(it -> it.choice().consistency().set(Consistency.MAJORITY));
      case COMPARISON ->
          user.act(it -> it.choice().askFor(ComparisonVariant.of(Consistency.MAJORITY)));
      case AUTOMATIC_COMPARISON ->
          user.act(it -> it.choice().askFor(ComparisonVariant.of(Rule.SIBLINGS)));
      default -> {}
    }
    return user;
  }

  /// Opens a story or a recording of random actions at its start, and returns those actions.
  private List<Action> prepare(Mode mode, Presenter user, Random random) throws IOException {
    var actions = new ArrayList<Action>();
    if (mode != Mode.STORY && mode != Mode.RECORDING) {
      return actions;
    }
    var file = folder.resolve("demo.hearsay");
    try (var author = start(mode)) {
      while (actions.size() < 8) {
        var action = randomAction(mode, author, random);
        author.act(action.run());
        if (author.list().taken() > actions.size()) {
          actions.add(action);
        }
      }
      if (mode == Mode.STORY) {
        user.open(author.copy());
        return actions;
      }
      RecordingFile.write(file, author.model.recordings().current(), _ -> {});
    }
    user.model.recordings().open(file);
    user.lab.until(user.model.timeline()::isRecording);
    return actions;
  }

  private static Action randomAction(Mode mode, Presenter user, Random random) {
    var now = user.lab.now();
    var names = NodeNames.sorted(now.nodes().keySet());
    var node = names.get(random.nextInt(names.size()));
    var other = names.get((names.indexOf(node) + 1) % names.size());
    int kind = random.nextInt(12);
    if (kind < 4 && !now.waiting().isEmpty()) {
      return onMessage(now.waiting().get(random.nextInt(now.waiting().size())), kind);
    }
    return switch (kind) {
      case 4 ->
          new Action("toggle " + node + other, it -> it.links().toggle(new Link(node, other)));
      case 5 -> new Action("isolate " + node, it -> it.links().isolate(node));
      case 6 -> new Action("heal", it -> it.links().healAll());
      case 7 ->
          now.node(node).orElseThrow().isRunning()
              ? new Action("crash " + node, it -> it.nodes().crash(node))
              : new Action("restart " + node, it -> it.nodes().restart(node));
      case 8 ->
          names.size() > 3
              ? new Action("remove " + node, it -> it.nodes().remove(node))
              : new Action("add", it -> it.choice().shape().addOne());
      case 9 -> new Action("read " + node, it -> it.nodes().read(node));
      default -> {
        var update = randomUpdate(mode, random);
        yield new Action(node + update, it -> it.operations().operate(node, update));
      }
    };
  }

  private static Operation randomUpdate(Mode mode, Random random) {
    if (mode.rule.type().isCounter()) {
      return Operation.of(random.nextBoolean() ? 1 : -1);
    }
    var item = random.nextBoolean() ? Item.MILK : Item.EGGS;
    return random.nextInt(3) == 0 ? new Operation.Remove(item) : new Operation.Add(item);
  }

  private static Action onMessage(InFlightMessage message, int kind) {
    var name = message.name() + " on " + message.link();
    return switch (kind) {
      case 0 -> new Action("drop " + name, it -> it.links().messages().drop(message));
      case 1 -> new Action("duplicate " + name, it -> it.links().messages().duplicate(message));
      default -> new Action("receive " + name, it -> it.links().messages().deliver(message));
    };
  }
}
