package hearsay.ui.graph;

import static hearsay.ui.OnFx.onFx;
import static hearsay.ui.OnFx.until;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.ui.OnFx;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.StageView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import javafx.scene.Scene;
import javafx.scene.image.Image;
import javafx.scene.image.PixelFormat;
import javafx.scene.layout.StackPane;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.framework.junit5.ApplicationExtension;

/// The same moment gives the same pixels, live and looked back at after more has happened. The test
/// pulses the lab itself, so that a picture belongs to exactly one [ShownMoment]; the scene is in
/// no window, whose bitmaps of cards might be a pulse old in a picture.
@ExtendWith(ApplicationExtension.class)
@Tag("long")
class PastPictureTest {
  private static final long AFTERGLOW_MILLIS = 2_500;
  private static final long HOP_NANOS = 500_000_000;

  private Scene scene;
  private LabViewModel model;
  private GraphView graph;
  private ShownMoment shown;

  /// A moment as it was seen.
  private record Seen(String when, ShownMoment showing, int[] pixels) {}

  @AfterEach
  void close() {
    OnFx.close(model);
  }

  @Test
  void replayEqualsWhatWasSeenUnderThePnRule() throws IOException {
    open(Rule.PN, new DiscoveryChoice.Embedded(0));

    assertReplaysEqual(live());
  }

  @Test
  void replayEqualsWhatWasSeenUnderPartZero() throws IOException {
    open(Rule.VERSIONED, new DiscoveryChoice.Embedded(0));

    assertReplaysEqual(live());
  }

  @Test
  void seekingToAPausedMomentShowsThePictureThatWasThere() throws IOException {
    // Heartbeats to a server go on in a pause.
    open(Rule.PN, new DiscoveryChoice.None());
    // Sockets open in a pause, too.
    until(model, () -> openLinks() == 20);
    act(() -> model.operations().operate("n1", 1));
    until(model, () -> !shown.snapshot().flights().isEmpty());
    act(() -> model.pace().togglePause());
    until(model, () -> ageMillis() > AFTERGLOW_MILLIS);
    // The last thing that happened leaves no mark, so that the moments after it look like it.
    act(() -> model.operations().operate("n2", 1));
    until(model, () -> shown.snapshot().node("n2").orElseThrow().state().version().signum() > 0);
    var before = see("paused");
    act(() -> model.pace().togglePause());
    act(() -> model.operations().operate("n3", 1));
    until(model, () -> shown.snapshot().position() > before.showing().snapshot().position() + 20);

    act(() -> model.timeline().seek(before.showing().snapshot().position()));
    var after = see("looked back at");

    assertThat(after.showing().isLive()).isFalse();
    assertSame(before, after.pixels());
  }

  private long openLinks() {
    return shown.snapshot().links().values().stream().filter(at -> !at.sockets().isEmpty()).count();
  }

  /// A life with everything that leaves marks, and pictures taken on the way.
  private List<Seen> live() {
    var seen = new ArrayList<Seen>();
    act(() -> model.operations().operate("n1", 1));
    act(() -> model.operations().operate("n2", 1));
    until(model, () -> !shown.snapshot().flights().isEmpty());
    seen.add(see("dots in flight"));
    act(() ->
        model
            .links()
            .cut(Set.of(new Link("n1", "n2"), new Link("n1", "n3"), new Link("n1", "n4"))));
    seen.add(see("frames lost at the cut"));
    untilAge(300);
    seen.add(see("a partition, marks half faded"));
    act(() -> model.nodes().crash("n4"));
    act(() -> model.operations().operate("n3", 1));
    untilAge(100);
    seen.add(see("a crashed node"));
    act(() -> model.operations().operate("n1", 1));
    for (var i = 0; i < 4; i++) {
      var position = shown.snapshot().position();
      until(model, () -> shown.snapshot().position() > position + 5);
      seen.add(see("on the way " + i));
    }
    act(() -> model.links().healAll());
    act(() -> model.nodes().restart("n4"));
    until(model, () -> shown.snapshot().down().isEmpty());
    seen.add(see("healed and restarted"));
    var last = shown.snapshot().position();
    until(model, () -> shown.snapshot().position() > last + 30);
    return seen;
  }

  private void assertReplaysEqual(List<Seen> seen) {
    assertThat(seen.stream().filter(at -> !at.showing().snapshot().flights().isEmpty()))
        .as("pictures with dots")
        .isNotEmpty();
    // What follows a landing moves only while history plays.
    act(() -> model.timeline().toStart());
    act(() -> model.timeline().play());
    for (var at : seen.reversed()) {
      var replay = replay(at.showing());
      assertSame(at, onFx(() -> picture(graph, replay)));
    }
  }

  /// As the timeline shows it after a jump.
  private ShownMoment replay(ShownMoment then) {
    var journal = model.timeline().journal();
    var to = then.snapshot().position();
    var since = then.wallNanos() / 1_000_000 - AFTERGLOW_MILLIS;
    var from = Math.max(0, to - Timeline.MAX_FADE_ENTRIES);
    var glow =
        journal.read(from, (int) (to - from)).stream()
            .dropWhile(entry -> entry.wallMillis() < since)
            .toList();
    return new ShownMoment(
        journal.snapshotAt(glow.isEmpty() ? to : glow.getFirst().position()),
        journal.snapshotAt(to),
        glow,
        true,
        false,
        then.clusterNanos(),
        then.wallNanos());
  }

  private static void assertSame(Seen seen, int[] replayed) {
    var different = 0;
    for (var i = 0; i < replayed.length; i++) {
      different += replayed[i] == seen.pixels()[i] ? 0 : 1;
    }
    assertThat(different).as("pixels that differ: %s", seen.when()).isZero();
  }

  private void open(Rule rule, DiscoveryChoice discovery) throws IOException {
    var settings = new ClusterSettings(5, rule, Topology.MESH, HOP_NANOS, 1);
    var cluster = Cluster.start(settings.withDiscovery(discovery));
    onFx(() -> {
      model = new LabViewModel(cluster, LabSettings.DEFAULT);
      model.appearance().levelProperty().set(DetailLevel.EXPLORE);
      model
          .appearance()
          .stageProperty()
          .set(discovery instanceof DiscoveryChoice.None ? StageView.GRAPH : StageView.INSIDE);
      model.pulses().add(showing -> shown = showing);
      graph = new GraphView(model);
      // The look of pictures: + and − are not greyed in the past.
      var root = new StackPane(graph);
      root.getStyleClass().add("picture");
      scene = new Scene(root, 900, 620);
      for (var sheet : List.of("hearsay.css", "cards.css", "graph.css")) {
        var url = getClass().getResource("/hearsay/assets/styles/" + sheet);
        scene.getStylesheets().add(Objects.requireNonNull(url).toExternalForm());
      }
      // Bars that only count time are drawn once a second, by the pulse that comes first in it.
      scene.getStylesheets().add("data:text/css;base64,LnJvdW5kLWJhciB7IC1meC1vcGFjaXR5OiAwOyB9");
      model.pulse(System.nanoTime());
      return true;
    });
  }

  private Seen see(String when) {
    return onFx(() -> {
      model.pulse(System.nanoTime());
      return new Seen(when, shown, pixels(scene.snapshot(null)));
    });
  }

  private int[] picture(GraphView view, ShownMoment showing) {
    model.filterMessages(showing);
    view.show(showing);
    return pixels(view.getScene().snapshot(null));
  }

  private static int[] pixels(Image image) {
    var width = (int) image.getWidth();
    var height = (int) image.getHeight();
    var pixels = new int[width * height];
    var format = PixelFormat.getIntArgbInstance();
    image.getPixelReader().getPixels(0, 0, width, height, format, pixels, 0, width);
    return pixels;
  }

  /// Real time since the last entry.
  private long ageMillis() {
    var position = shown.snapshot().position();
    var last = model.timeline().journal().entry(position - 1);
    return shown.wallNanos() / 1_000_000 - last.wallMillis();
  }

  private void untilAge(long millis) {
    var since = shown.wallNanos();
    until(model, () -> shown.wallNanos() - since > millis * 1_000_000);
  }

  private void act(Runnable deed) {
    onFx(() -> {
      deed.run();
      model.pulse(System.nanoTime());
      return true;
    });
  }
}
