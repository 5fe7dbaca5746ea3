package hearsay.ui.chart;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.CHART;
import static hearsay.ui.OnFx.LIMIT;
import static hearsay.ui.OnFx.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.ui.OnFx;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.settings.LabSettings;
import java.io.IOException;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

/// The charts over a real cluster; the test pulses the lab itself.
@ExtendWith(ApplicationExtension.class)
@Tag("long")
class ChartOnScreenTest {
  private LabViewModel model;
  private Region values;
  private Region traffic;

  @Start
  void start(Stage stage) throws IOException {
    var settings = new ClusterSettings(3, Rule.PN, Topology.MESH, 0, 1);
    model = new LabViewModel(Cluster.start(settings), LabSettings.DEFAULT);
    values =
        new ValuesChart(model.pulses(), model.timeline(), model.appearance(), model.selection());
    traffic =
        new TrafficChart(model.pulses(), model.timeline(), model.appearance(), model.selection());
    values.setPrefHeight(180);
    traffic.setPrefHeight(180);
    stage.setScene(new Scene(new VBox(values, traffic), 900, 360));
    stage.setX(0);
    stage.setY(0);
    stage.show();
  }

  @AfterEach
  void close() {
    OnFx.close(model);
  }

  /// What a chart says after one more pulse.
  private String spoken(Region chart) {
    return onFx(() -> {
      model.pulse(System.nanoTime());
      Node pane = chart.getChildrenUnmodifiable().getFirst();
      return pane.getAccessibleText() == null ? "" : pane.getAccessibleText();
    });
  }

  private void count(String node) {
    onFx(() -> {
      model.operations().operate(node, 1);
      return true;
    });
  }

  @Test
  void chartsFollowThePresent() {
    count("n1");
    count("n2");

    await()
        .atMost(LIMIT)
        .until(() ->
            spoken(values)
                .equals(CHART.text("values.spoken", 3, 2, 2, CHART.text("states.count", 1))));
    await()
        .atMost(LIMIT)
        .until(() -> spoken(traffic).matches(CHART.pattern("traffic.now", ANY, ANY, ANY)));
  }

  @Test
  void aClickGoesToItsMomentAndTheWholeHistoryStays(FxRobot robot) {
    // The chart's left end is some milliseconds wide: the operation must lie beyond them.
    var begun = model.timeline().journal().read(0, 1).getFirst().wallMillis();
    await().atMost(LIMIT).until(() -> System.currentTimeMillis() > begun + 500);
    count("n1");
    await()
        .atMost(LIMIT)
        .until(() ->
            spoken(values)
                .equals(CHART.text("values.spoken", 3, 1, 1, CHART.text("states.count", 1))));

    robot.clickOn(onFx(() -> values.localToScreen(62, 60)));

    assertThat(model.timeline().isLive()).isFalse();
    await()
        .atMost(LIMIT)
        .until(() -> !spoken(values).matches(CHART.pattern("values.spoken", 3, ANY, 1, ANY)));
    assertThat(onFx(() -> model.timeline().positionProperty().get()))
        .isLessThan(model.timeline().journal().end());
  }

  @Test
  void whatIsNotSeenIsNotDrawn() {
    onFx(() -> {
      values.setVisible(false);
      return true;
    });
    var before = spoken(values);
    count("n1");
    await()
        .atMost(LIMIT)
        .until(() -> spoken(traffic).matches(CHART.pattern("traffic.now", ANY, ANY, ANY)));
    await()
        .atMost(LIMIT)
        .until(() ->
            model.timeline().journal().latest().running().stream()
                .allMatch(node -> node.state().asCounter().value().intValue() == 1));

    assertThat(spoken(values)).isEqualTo(before);
    onFx(() -> {
      values.setVisible(true);
      return true;
    });
    await()
        .atMost(LIMIT)
        .until(() ->
            spoken(values)
                .equals(CHART.text("values.spoken", 3, 1, 1, CHART.text("states.count", 1))));
  }
}
