package hearsay.ui.graph;

import hearsay.base.text.Language;
import hearsay.journal.event.FrameKey;
import hearsay.journal.landing.Landings;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.DiscoverySnapshot;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.PixelLayer;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.discovery.Registrations;
import hearsay.ui.graph.discovery.ServerControls;
import hearsay.ui.graph.discovery.ServerList;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.inside.Band;
import hearsay.ui.graph.inside.Panel;
import hearsay.ui.graph.inside.ShownBytes;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.presentation.ShownPresentation;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.scene.AccessibleRole;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/// The top of the *Inside* stage: the bytes of a message, and the discovery server. JavaFX thread
/// only.
final class BandLayer {
  /// A smaller panel, as on a stage that has no size yet, stays empty. In pixels.
  private static final double MIN_SIDE = 20;

  private final Timeline timeline;
  private final ShownPresentation presentation;
  private final Supplier<Landings> landings;
  private final Pane host;
  private final PixelLayer pixels = new PixelLayer();

  /// Draws nothing, but gives screen readers the place and the text of the bytes.
  private final Region bytesText = new Region();

  private final ServerControls server;
  private final ShownBytes shownBytes = new ShownBytes();
  private @Nullable Band band;
  private @Nullable ServerList list;
  private @Nullable DiscoverySnapshot listed;
  private List<Object> painted = List.of();

  /// Fills `host`, whose origin is that of the graph.
  BandLayer(
      Timeline timeline,
      ShownPresentation presentation,
      Supplier<Landings> landings,
      ServerControls server,
      Pane host) {
    this.timeline = timeline;
    this.presentation = presentation;
    this.landings = landings;
    this.host = host;
    this.server = server;
    bytesText.setId("bytes");
    bytesText.setManaged(false);
    bytesText.setMouseTransparent(true);
    bytesText.setAccessibleRole(AccessibleRole.TEXT);
    host.getChildren().setAll(pixels, bytesText);
    host.getChildren().addAll(server.nodes());
  }

  /// Places the panels at the top of `stage`, and returns the room that remains.
  Box reserveSpace(Box stage, ShownMoment now, TextSize text, double scale) {
    var subject = presentation.get().scene().subject();
    band = Band.of(stage, subject, now.snapshot().environment().discovery() != null, text.notes());
    var box = band.bytes();
    bytesText.resizeRelocate(box.x(), box.y(), box.width(), box.height());
    server.place(band.server());
    host.applyCss(); // during layout, JavaFX's own CSS pass is already over
    pixels.fit(stage.width(), band.rest().y() + 1, scale);
    painted = List.of();
    list = null;
    return band.rest();
  }

  private static boolean isShown(Box panel) {
    return Math.min(panel.width(), panel.height()) >= MIN_SIDE;
  }

  Registrations registrations(
      ClusterSnapshot now, Function<String, @Nullable Box> cards, TextSize text) {
    return band == null || !isShown(band.server())
        ? Registrations.NONE
        : Registrations.of(now, cards, band.server(), text.notes());
  }

  /// Repaints the panels if they have changed.
  void show(ShownMoment now, @Nullable FrameKey picked, Palette palette) {
    var places = band;
    if (places == null) {
      return;
    }
    var journal = timeline.journal();
    var discovery = isShown(places.server()) ? now.snapshot().environment().discovery() : null;
    if (discovery != null && (list == null || !discovery.equals(listed))) {
      list = new ServerList(journal, now.snapshot(), discovery);
      listed = discovery;
    }
    var entries = Optional.ofNullable(list).map(it -> it.at(now.second() * 1000));
    var bytes =
        Optional.of(shownBytes)
            .filter(_ -> isShown(places.bytes()))
            .map(it ->
                it.at(
                    journal,
                    now.snapshot(),
                    landings.get(),
                    picked,
                    presentation.get().concealed()));
    List<Object> key = List.of(bytes, entries, palette, Language.current());
    if (!key.equals(painted)) {
      painted = key;
      bytesText.setVisible(bytes.isPresent());
      bytesText.setAccessibleText(bytes.map(Panel::text).orElse(""));
      server.show(discovery, entries.map(Panel::text).orElse(""));
      pixels.drawBase(surface -> {
        bytes.ifPresent(it -> it.paint(surface, places.bytes(), palette));
        entries.ifPresent(it -> it.paint(surface, places.server(), palette));
      });
      pixels.draw(_ -> {});
    }
  }

  void close() {
    host.getChildren().clear();
  }
}
