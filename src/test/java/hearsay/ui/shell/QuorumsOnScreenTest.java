package hearsay.ui.shell;

import static hearsay.base.text.Wording.GRAPH;
import static hearsay.base.text.Wording.SHELL;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.journal.event.Consistency;
import hearsay.ui.graph.GraphView;
import hearsay.ui.model.format.ConsistencyText;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class QuorumsOnScreenTest {
  private static final Texts TEXTS = Texts.of(GraphView.class, "requests");

  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @Test
  @Tag("long")
  void isolatedNodeReadsStaleValuesAndCannotConfirmMajorityWrites() {
    lab.run(() -> lab.viewModel().links().isolate("n5"));
    lab.untilSnapshot(now -> now.groups().size() == 2);
    lab.click("#plus-n1");
    lab.until(() -> lab.values().getFirst() == 1);
    assertThat(lab.isShown("#read-n5")).isFalse();
    lab.choose("#card-menu-n5", TEXTS.get("read.node", "n5"));
    awaitStatus("n5", "read.stale", 0);

    lab.choose(
        "#consistency",
        SHELL.text("consistency.majority", ConsistencyText.sizes(Consistency.MAJORITY, 5)));
    lab.until(() -> lab.text("#consistency").equals(ConsistencyText.name(Consistency.MAJORITY, 5)));
    assertThat(lab.onFx(() -> ((GraphView) lab.node("#graph")).sides().islands()))
        .map(island -> island.heading().notes().getFirst().text())
        .containsExactlyInAnyOrder(
            GRAPH.text("side.quorum", 4, 5, GRAPH.text("side.quorum.all")),
            GRAPH.text("side.quorum", 1, 5, GRAPH.text("side.quorum.none")));

    lab.click("#pause");
    lab.untilSnapshot(now -> now.isPaused());
    lab.click("#plus-n1");
    lab.click("#plus-n5");
    awaitStatus("n5", "write.waiting", 1, 3);
    lab.click("#pause");
    awaitStatus("n1", "write.confirmed", 3, 3);
    awaitStatus("n5", "write.unknown");
    lab.click("#read-n2");
    awaitStatus("n2", "read.confirmed", 2);
  }

  private void awaitStatus(String node, String key, Object... arguments) {
    var id = "#happening-" + node;
    lab.until(() -> lab.isShown(id) && lab.text(id).equals(TEXTS.get(key, arguments)));
  }
}
