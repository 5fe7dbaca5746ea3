package hearsay.ui.model.editor;

import hearsay.cluster.clock.Pace;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.text.RequestText;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.Renames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/// A teacher who makes a demo by clicking at random, and remembers the stage before each click.
final class ClickedDemo {
  private static final List<Double> WAITED_HOPS = List.of(0.1, 0.4, 1.3, 2.6, 7.7, 30.0, 30.0);

  /// The actions so far.
  final List<String> log = new ArrayList<>();

  /// The stage before each click; empty for a click that was since replayed under another setup.
  final List<Optional<List<String>>> stages = new ArrayList<>();

  /// The sentences that have been typed.
  final List<String> typed = new ArrayList<>();

  private final Author user;
  private final LabViewModel model;
  private final SplittableRandom random;

  ClickedDemo(Author user, long seed) {
    this.user = user;
    model = user.model;
    random = new SplittableRandom(seed);
    press("pace", () -> model.pace().change(Pace.LECTURE_HOP_NANOS));
    press("nodes", () -> model.choice().askForNodes(3 + random.nextInt(3)));
    if (random.nextBoolean()) {
      press("majority", () -> model.choice().consistency().set(Consistency.MAJORITY));
    }
    if (random.nextBoolean()) {
      press("new story", user.editor::newStory);
    }
    idle(user, 25);
  }

  /// Describes the values, the requests' labels, and the messages that carry news.
  static List<String> stage(ClusterSnapshot now) {
    var parts = new ArrayList<String>();
    for (var name : NodeNames.sorted(now.nodes().keySet())) {
      var node = now.node(name).orElseThrow();
      var label = now.requests().latest(name).map(RequestText::label).orElse("");
      parts.add(
          name + " " + (node.isDown() ? "down" : node.state().asCounter().value()) + " " + label);
    }
    now.flights().values().stream()
        .filter(it -> now.canArrive(it) && now.wouldChangeReceiver(it))
        .map(it -> "to " + it.link().to())
        .distinct()
        .sorted()
        .forEach(parts::add);
    return parts;
  }

  static boolean isClick(Object step) {
    return !(step instanceof Step.OnTime
        || step instanceof Step.Timeout
        || step instanceof Step.SetConsistency);
  }

  static void idle(Author user, double hops) {
    var time = Duration.ofNanos((long) (hops * Pace.LECTURE_HOP_NANOS));
    user.model.cluster().settings().host().scheduler().sleep(time);
    user.lab.sleep(time.toNanos());
    user.lab.pulse();
  }

  /// Takes one action, and waits for a random time.
  void act() {
    switch (random.nextInt(20)) {
      case 0 -> press("pause or play", model.pace()::togglePause);
      case 1 -> rename();
      case 2 -> tryRule();
      case 3 -> press("editor", user.editor::open);
      case 4 -> press("hide editor", user.editor::hide);
      case 5 -> addWords();
      case 6, 7, 8 -> timeOut();
      default -> click();
    }
    double hops = any(WAITED_HOPS);
    log.add(hops + " hops");
    idle(user, hops);
  }

  private void timeOut() {
    if (model.timeline().script().outline().timesOutAtNext()) {
      press("next", model.steps()::next);
    }
  }

  private void rename() {
    var node = any(nodes());
    var name = "Town " + (char) ('A' + log.size() % 26) + log.size();
    if (model.timeline().isLive()) {
      model.renames().begin(Renames.Target.ofNode(node));
      press(node + " is " + name, () -> model.renames().commit(name));
    }
  }

  private void tryRule() {
    if (!user.lab.now().consistency().isEventual() || stages.isEmpty()) {
      return;
    }
    var other = user.lab.now().rule() == Rule.PN ? Rule.VERSIONED : Rule.PN;
    press("try " + other, () -> model.choice().askFor(other));
    if (random.nextBoolean()) {
      press("back", model.steps()::back);
    } else {
      user.offer("change.keep").ifPresent(keep -> press("keep", keep));
      stages.replaceAll(_ -> Optional.empty());
    }
  }

  private void addWords() {
    if (user.editor.shownProperty().get()) {
      var words = "Sentence " + typed.size() + ".";
      typed.add(words);
      press("add words", () -> user.editor.additions().addWords(at -> user.fillIn(at, words)));
      press("apply", user.editor.revisions()::apply);
    }
  }

  private void click() {
    var node = any(nodes());
    var other = any(nodes().stream().filter(it -> !it.equals(node)).toList());
    var before = model.gate().latest();
    long clicks = clicks();
    if (user.lab.now().node(node).filter(NodeSnapshot::isDown).isPresent()) {
      press("restart " + node, () -> model.nodes().restart(node));
    } else {
      switch (random.nextInt(10)) {
        case 0 ->
            press("link " + node + "-" + other, () -> model.links().toggle(new Link(node, other)));
        case 1, 2 -> press("isolate " + node, () -> model.links().isolate(node));
        case 3 -> press("heal", model.links()::healAll);
        case 4 -> press("crash " + node, () -> model.nodes().crash(node));
        case 5 -> press("read " + node, () -> model.nodes().read(node));
        default -> press(node + "+", () -> model.operations().operate(node, 1 + stages.size()));
      }
    }
    if (clicks() > clicks) {
      stages.add(Optional.of(stage(before)));
    }
  }

  private long clicks() {
    var place = model.timeline().script().place();
    return place.run().steps().stream()
        .limit(place.taken())
        .filter(it -> isClick(it.step()))
        .count();
  }

  private void press(String name, Runnable action) {
    log.add(name);
    action.run();
    user.lab.pulse();
    user.lab.until(() -> !model.isBusy());
  }

  private List<String> nodes() {
    return NodeNames.sorted(user.lab.now().nodes().keySet());
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
