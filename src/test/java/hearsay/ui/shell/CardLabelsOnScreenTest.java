package hearsay.ui.shell;

import static hearsay.base.text.Wording.SHELL;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.journal.event.Consistency;
import hearsay.ui.graph.GraphView;
import hearsay.ui.model.format.ConsistencyText;
import hearsay.ui.model.format.CurrentLanguage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Locale;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class CardLabelsOnScreenTest {
  private static final Texts REQUESTS = Texts.of(GraphView.class, "requests");

  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @Test
  void aCardShowsThePortOnWhichItsNodeListensUntilItCrashes() throws IOException {
    lab.until(() -> lab.isShown("#port-n2"));
    var port = Integer.parseInt(lab.onFx(() -> lab.text("#port-n2")).substring(1));

    assertThat(port).isEqualTo(lab.now().node("n2").orElseThrow().address().port());
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      assertThat(socket.isConnected()).isTrue();
    }

    lab.run(() -> lab.viewModel().nodes().crash("n2"));
    lab.until(() -> !lab.isShown("#port-n2"));
  }

  @Test
  void theLabelsOfAQuorumCardAreWholeAndOnTheScreenInEveryLanguage() {

    lab.choose(
        "#consistency",
        SHELL.text("consistency.majority", ConsistencyText.sizes(Consistency.MAJORITY, 5)));
    lab.run(() -> lab.viewModel().appearance().projectorProperty().set(true));
    lab.run(() -> lab.viewModel().links().isolate("n2"));
    lab.untilSnapshot(now -> now.groups().size() == 2);
    lab.click("#plus-n2");
    lab.until(() -> lab.text("#happening-n2").contains(REQUESTS.get("write.unknown")));
    lab.click("#read-n5");

    for (var language : new String[] {"en", "de", "tr"}) {
      lab.run(() -> CurrentLanguage.set(Locale.of(language)));

      lab.until(() ->
          drawn("#happening-n2").equals(REQUESTS.get("earlier", REQUESTS.get("write.unknown"))));
      lab.until(() -> lab.isInside("#happening-n2") && lab.isInside("#port-n1"));
      lab.until(() -> lab.areApart("#port-n1", "#read-n1"));
    }
  }

  private String drawn(String label) {
    return lab.node(label).lookup(".text") instanceof Text text ? text.getText() : "";
  }
}
