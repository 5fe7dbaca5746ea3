package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.journal.spread.NewsPath;
import hearsay.ui.draw.Palette;
import hearsay.ui.graph.GraphView;
import hearsay.ui.model.settings.DetailLevel;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The five-node demo with thirty nodes, in a window of 1366×768.
@Tag("long")
class ThirtyNodesOnScreenTest {
  private static final List<String> NODES =
      IntStream.rangeClosed(1, 30).mapToObj(number -> "n" + number).toList();

  @RegisterExtension
  private final LabOnScreen lab =
      new LabOnScreen(
          new ClusterSettings(NODES.size(), Rule.PN, Topology.MESH, 0, 1), DetailLevel.LECTURE);

  @BeforeEach
  void resize() {
    lab.run(() -> {
      lab.stage().setWidth(1366);
      lab.stage().setHeight(768);
    });
    lab.until(() -> lab.node("#graph").getLayoutBounds().getWidth() == 1366);
  }

  @Test
  void everyCardShowsItsNameValueAndVersionAlsoInAPartitionAndAfterItsHeal() {
    lab.run(() -> lab.viewModel().operations().operate("n1", 1));
    untilAllShow("1", "v1");

    lab.click("#partition");
    lab.click("#halves");
    lab.until(() -> !graph().sides().islands().isEmpty());
    untilAllShow("1", "v1");

    lab.run(() -> lab.viewModel().operations().operate("n2", 1));
    lab.run(() -> lab.viewModel().links().healAll());
    lab.until(() -> graph().sides().islands().isEmpty());
    untilAllShow("2", "v2");
  }

  @Test
  void plusAndMinusAppearUnderThePointerCoverNoNeighbourAndTakeOneClick() {
    assertThat(lab.onFx(() -> lab.robot().lookup(".operation").queryAll())).isEmpty();

    for (var node : NODES) {
      lab.robot().moveTo(lab.center(node));
      lab.until(() -> lab.isShown("#tiny-plus-" + node));
      var buttons = List.of(bounds("#tiny-plus-" + node), bounds("#tiny-minus-" + node));
      assertThat(NODES)
          .filteredOn(other -> buttons.stream().anyMatch(bounds("#node-" + other)::intersects))
          .containsExactly(node);
    }
    lab.click("#tiny-minus-n30");

    untilAllShow("−1", "v1");
    assertThat(lab.onFx(() -> lab.isShown("#tiny-plus-n29") || lab.isShown(".popover"))).isFalse();
  }

  @Test
  void onlyTheNodeUnderThePointerShowsItsIdleLinks() {
    lab.until(() -> graph().links().count() == 435 && graph().links().lines().isEmpty());

    lab.robot().moveTo(lab.center("n7"));

    lab.until(() -> !graph().links().lines().isEmpty());
    assertThat(lab.onFx(() -> graph().links().lines()))
        .allMatch(it -> it.pair().from().equals("n7") || it.pair().to().equals("n7"));
  }

  @Test
  void anUpdateLeavesNoLineButPointingShowsItsPathAndLetsALinkBeCut() {
    lab.run(() -> lab.viewModel().operations().operate("n3", 1));
    untilAllShow("1", "v1");
    assertThat(lab.onFx(() -> graph().links().lines())).isEmpty();
    int colour = Palette.of(false).accent();
    long before = lab.onFx(() -> pixelsOf(colour));
    var journal = lab.viewModel().timeline().journal();
    var path = NewsPath.to("n7", journal, journal.end());

    lab.robot().moveTo(lab.center("n7"));

    lab.until(() -> pixelsOf(colour) > before + 500);
    assertThat(path.getFirst().from()).isEqualTo("n3");
    assertThat(lab.text("#links-shown")).contains("n7", "n3");

    lab.click(besideCard("n7"));

    lab.until(() -> !lab.severed().isEmpty());
    assertThat(lab.severed()).allMatch(it -> it.from().equals("n7") || it.to().equals("n7"));
  }

  /// A point of the screen that is on a node's link, just outside its card and clear of controls.
  private Point2D besideCard(String node) {
    var taken =
        Stream.concat(
                NODES.stream().map(it -> "#node-" + it),
                Stream.of("#tiny-plus-" + node, "#tiny-minus-" + node))
            .map(this::bounds)
            .toList();
    return lab.onFx(() ->
        graph().links().lines().stream()
            .filter(it -> it.pair().from().equals(node) || it.pair().to().equals(node))
            .map(it -> it.pair().from().equals(node) ? it.route() : it.route().reversed())
            .map(route -> route.at(10 / route.length()))
            .map(at -> graph().localToScene(at.x(), at.y()))
            .filter(at ->
                taken.stream().noneMatch(it -> it.intersects(at.getX() - 3, at.getY() - 3, 6, 6)))
            .map(at -> graph().localToScreen(graph().sceneToLocal(at)))
            .findFirst()
            .orElseThrow());
  }

  @Test
  void theFullCardOfANodeNamesItsEntries() {
    lab.run(() -> lab.viewModel().operations().operate("n3", 1));
    untilAllShow("1", "v1");

    lab.click(lab.center("n7"));

    lab.until(() -> lab.isShown(".popover .entry-label"));
    assertThat(lab.onFx(() -> lab.node("#node-n7").getAccessibleText())).contains("n3: 1");
  }

  private void untilAllShow(String value, String version) {
    lab.until(() ->
        !graph().areCardsMoving()
            && NODES.stream()
                .allMatch(node ->
                    shows("#node-" + node + " .tiny-name", node)
                        && shows("#value-" + node, value)
                        && shows("#version-" + node, version)));
  }

  private boolean shows(String id, String text) {
    return lab.isShown(id) && lab.text(id).equals(text);
  }

  private long pixelsOf(int argb) {
    var image = graph().snapshot(null, null);
    int width = (int) image.getWidth();
    return IntStream.range(0, width * (int) image.getHeight())
        .filter(i -> image.getPixelReader().getArgb(i % width, i / width) == argb)
        .count();
  }

  private Bounds bounds(String id) {
    return lab.onFx(() -> lab.node(id).localToScene(lab.node(id).getLayoutBounds()));
  }

  private GraphView graph() {
    return (GraphView) lab.node("#graph");
  }
}
