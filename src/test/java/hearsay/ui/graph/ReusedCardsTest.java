package hearsay.ui.graph;

import static hearsay.ui.OnFx.onFx;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.run.StoryTiming;
import hearsay.story.Story;
import hearsay.ui.OnFx;
import hearsay.ui.draw.SvgScene;
import hearsay.ui.graph.card.CardPane;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.settings.LabSettings;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.Scene;
import javafx.scene.layout.StackPane;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.testfx.framework.junit5.ApplicationExtension;

/// Cards keep their parts between updates, which must leave no trace of an earlier state.
@ExtendWith(ApplicationExtension.class)
@Tag("long")
class ReusedCardsTest {
  @ParameterizedTest
  @EnumSource(names = {"OR_SET", "SIBLINGS", "LWW"})
  void anUpdatedCartLooksLikeANewOne(Rule rule) throws Exception {
    var story =
        Story.parse(
            "nodes 2; n1+milk>m1 m1>n2 n1-milk>m2 n2+eggs>m3 m3>n1 m2>n2 n2-eggs; crash n1");
    var cluster = Cluster.start(story.setup(ClusterSettings.of(1).withRule(rule)));
    var moments = new ArrayList<ShownMoment>();
    for (var entry : story.entries()) {
      new StoryTiming(List.of(cluster)).play(List.of(entry));
      var now = cluster.journal().latest();
      moments.add(new ShownMoment(now, now, List.of(), true, false, now.atNanos(), 0));
    }
    var model = onFx(() -> new LabViewModel(cluster, LabSettings.DEFAULT));
    try {
      var reused = onFx(() -> graph(model));
      for (var moment : moments) {
        assertThat(onFx(() -> draw(reused, moment)))
            .isEqualTo(onFx(() -> draw(graph(model), moment)));
      }
    } finally {
      OnFx.close(model);
    }
  }

  private static GraphView graph(LabViewModel model) {
    var graph = new GraphView(model);
    var sheets = new Scene(new StackPane(graph), 900, 620).getStylesheets();
    for (var sheet : List.of("hearsay.css", "cards.css", "graph.css")) {
      sheets.add(GraphView.class.getResource("/hearsay/assets/styles/" + sheet).toExternalForm());
    }
    return graph;
  }

  private static String draw(GraphView graph, ShownMoment moment) {
    graph.show(moment);
    graph.requestLayout();
    graph.getScene().snapshot(null);
    graph.getChildrenUnmodifiable().forEach(it -> it.setOpacity(it instanceof CardPane ? 1 : 0));
    return SvgScene.document(graph.getScene());
  }
}
