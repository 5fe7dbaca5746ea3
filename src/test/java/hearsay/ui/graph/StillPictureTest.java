package hearsay.ui.graph;

import static hearsay.ui.OnFx.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.Sweep;
import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.ui.OnFx;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.settings.LabSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import javafx.scene.Scene;
import javafx.scene.image.PixelFormat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.testfx.framework.junit5.ApplicationExtension;

/// The window skips the frames that the view model does not ask for. This test draws them anyway.
@ExtendWith(ApplicationExtension.class)
@Tag("long")
class StillPictureTest {
  private static final long HOP_NANOS = 100_000_000;
  private static final int WIDTH = 640;
  private static final int HEIGHT = 480;

  /// How many frames with new journal entries must turn out to be skippable.
  private static final int SKIPPED_WITH_TRAFFIC = 5;

  private static final int FRAMES = 20;
  private static final long FRAME_NANOS = 50_000_000;

  private LabViewModel model;
  private Scene scene;
  private int[] picture = {};
  private int skipped;
  private int changed;

  @AfterEach
  void close() {
    OnFx.close(model);
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  @Sweep.Sample(every = 2)
  void hiddenTrafficNeedsNoFrameAndASkippedFrameChangesNoPixel(Rule rule) throws IOException {
    var _ = update(rule);

    await()
        .pollInterval(Duration.ofMillis(100))
        .until(() -> onFx(this::drawFrame) >= SKIPPED_WITH_TRAFFIC);

    assertThat(changed).as("skipped frames that differ").isZero();
  }

  @Test
  void aFrameThatSkipsTheViewModelsLooksLikeOneThatUpdatesThem() throws IOException {
    var cluster = update(Rule.PN);
    var pulses = new AtomicInteger();
    await()
        .until(() ->
            cluster.journal().latest().isAgreed()
                && cluster.journal().latest().operations().value().signum() > 0);
    cluster.time().pause();
    var pictures = new HashSet<Integer>();

    onFx(() -> {
      long start = System.nanoTime();
      model.pulse(start);
      model.pulses().addStill(_ -> pulses.incrementAndGet());
      for (var i = 1; i <= FRAMES; i++) {
        model.frame(start + i * FRAME_NANOS);
        var moved = pixels();
        model.pulse(start + i * FRAME_NANOS);
        changed += Arrays.equals(moved, pixels()) ? 0 : 1;
        pictures.add(Arrays.hashCode(moved));
      }
      return true;
    });

    assertThat(changed).as("frames that differ").isZero();
    assertThat(pictures).as("the arrival's light fades").hasSizeGreaterThan(1);
    assertThat(pulses).as("some frames take the shortcut").hasValueLessThan(2 * FRAMES);
  }

  /// Shows a new cluster, and increments its first node.
  private Cluster update(Rule rule) throws IOException {
    var cluster = Cluster.start(new ClusterSettings(3, rule, Topology.MESH, HOP_NANOS, 1));
    onFx(() -> {
      model = new LabViewModel(cluster, LabSettings.DEFAULT);
      scene = new Scene(new GraphView(model), WIDTH, HEIGHT);
      for (var sheet : new String[] {"hearsay.css", "cards.css", "graph.css"}) {
        var url = getClass().getResource("/hearsay/assets/styles/" + sheet);
        scene.getStylesheets().add(Objects.requireNonNull(url).toExternalForm());
      }
      model.pulse(System.nanoTime());
      model.operations().operate("n1", 1);
      return true;
    });
    return cluster;
  }

  private int[] pixels() {
    var pixels = new int[WIDTH * HEIGHT];
    scene
        .snapshot(null)
        .getPixelReader()
        .getPixels(0, 0, WIDTH, HEIGHT, PixelFormat.getIntArgbInstance(), pixels, 0, WIDTH);
    return pixels;
  }

  private int drawFrame() {
    var nanos = System.nanoTime();
    var journal = model.timeline().journal();
    var position = model.snapshotProperty().get().position();
    var end = journal.end();
    var isDue = model.isPulseDue(nanos);
    model.pulse(nanos);
    var before = picture;
    picture = pixels();
    // An entry that came after the question was not part of the answer.
    if (!isDue && model.snapshotProperty().get().position() == end) {
      changed += Arrays.equals(before, picture) ? 0 : 1;
      skipped += end > position ? 1 : 0;
    }
    return skipped;
  }
}
