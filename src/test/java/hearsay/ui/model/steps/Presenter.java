package hearsay.ui.model.steps;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Settling;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.TypedStory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Uses the window's model as a lecturer does, and waits for the consequences of each press.
final class Presenter implements AutoCloseable {
  private static final long SECOND_NANOS = 1_000_000_000L;

  final PulsedLab lab;
  final LabViewModel model;

  Presenter(ClusterSettings settings) throws IOException {
    lab = new PulsedLab(settings);
    model = lab.model();
  }

  Presenter(int nodes, Rule rule) throws IOException {
    this(new ClusterSettings(nodes, rule, Topology.MESH, 0, 1));
  }

  void act(Consumer<LabViewModel> action) {
    action.accept(model);
    lab.until(() -> {
      if (model.timeline().isPlayingStep()) {
        lab.sleep(SECOND_NANOS);
        return false;
      }
      return !model.timeline().isLive()
          || sides().stream().allMatch(it -> it.isPaused() || Settling.isSettled(it));
    });
  }

  void increment(String node) {
    act(it -> it.operations().operate(node, 1));
  }

  void back() {
    act(it -> it.steps().back());
  }

  void next() {
    act(it -> it.steps().next());
  }

  void open(String story) {
    act(it -> assertThat(TypedStory.open(it, story)).isEmpty());
  }

  String copy() {
    var copied = new ArrayList<String>();
    model.storyPlayer().copy(copied::add);
    assertThat(copied).as(lab.caption().text()).hasSize(1);
    return copied.getFirst();
  }

  StepList list() {
    return model.steps().listProperty().get();
  }

  /// The steps up to the moment shown, in the notation of stories.
  List<String> taken() {
    return list().steps().stream().limit(list().taken()).map(Object::toString).toList();
  }

  List<Long> values() {
    return NodeNames.sorted(lab.now().nodes().keySet()).stream().map(lab::value).toList();
  }

  /// The states shown: the main one, and that of the other side of a comparison.
  List<ClusterSnapshot> sides() {
    return Stream.concat(Stream.of(lab.now()), model.comparison().snapshot().stream()).toList();
  }

  /// Describes all that a step can change, apart from times and the random part of replica IDs.
  static List<Object> picture(ClusterSnapshot now) {
    var parts = new ArrayList<Object>(List.of(now.rule(), now.topology(), now.consistency()));
    parts.add(now.isManual() ? "manual" : "automatic");
    for (var name : NodeNames.sorted(now.nodes().keySet())) {
      var node = now.node(name).orElseThrow();
      var value =
          switch (node.state()) {
            case CounterState counter -> counter.value();
            case CartState cart -> cart.items();
          };
      parts.add(List.of(name, node.lifecycle(), value, node.state().version()));
    }
    now.links().values().stream()
        .map(it -> it.link() + " " + it.faults())
        .sorted()
        .forEach(parts::add);
    now.waiting().stream().map(it -> it.name() + " " + it.link()).sorted().forEach(parts::add);
    var requests = now.requests();
    parts.add(List.of(requests.open().size(), requests.confirmed(), requests.staleReads()));
    return parts;
  }

  List<List<Object>> pictures() {
    return sides().stream().map(Presenter::picture).toList();
  }

  @Override
  public void close() {
    lab.close();
  }
}
