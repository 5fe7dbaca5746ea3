package hearsay.ui.model.command;

import static hearsay.base.text.Wording.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.journal.event.Link;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.PulsedLab;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UndoTest {
  private static final Texts COMMANDS = Texts.of(LinkCommands.class, "commands");

  private final PulsedLab lab = new PulsedLab();
  private final LabViewModel model = lab.model();
  private final LinkCommands links = model.links();
  private final String isolation = CLUSTER.text("cut.isolated", "n1");

  UndoTest() throws IOException {}

  @BeforeEach
  void isolate() {
    links.isolate("n1");
    lab.pulse();
  }

  @AfterEach
  void close() {
    lab.close();
  }

  @Test
  void undoAndRedoNameTheirStep() {
    assertThat(links.undoText()).isEqualTo(COMMANDS.get("undo", isolation));

    links.undoLatest(model.timeline()::rewind);
    lab.pulse();

    assertThat(lab.now().cutLinks()).isEmpty();
    assertThat(links.undoText()).isEmpty();
    assertThat(links.redoText()).isEqualTo(COMMANDS.get("redo", isolation));
  }

  @Test
  void repeatedUndoStopsAtAnUpdateAndOffersToRewind() {
    var partition = lab.now().cutLinks();
    increment();
    links.cut(Set.of(new Link("n2", "n3")));

    for (var i = 0; i < 6; i++) {
      links.undoLatest(model.timeline()::rewind);
    }
    lab.pulse();

    assertThat(lab.now().cutLinks()).isEqualTo(partition);
    assertThat(links.undoText()).isEqualTo(COMMANDS.get("undo.update"));
    model.captionActions().run(lab.caption().action());
    lab.pulse();
    assertThat(lab.value("n1")).isZero();
  }

  @Test
  void undoAfterACrashAsksFirst() {
    model.nodes().crash("n3");
    links.undoLatest(model.timeline()::rewind);
    lab.pulse();

    assertHealsOnlyOnceConfirmed(COMMANDS.get("undo.ask", isolation));
  }

  @Test
  void redoAfterAnUpdateAsksFirst() {
    links.healAll();
    links.undoLatest(model.timeline()::rewind);
    lab.pulse();
    increment();

    links.redo();
    lab.pulse();

    assertHealsOnlyOnceConfirmed(COMMANDS.get("redo.ask", links.redoableProperty().get()));
  }

  @Test
  void rewindGoesBackOneBatchOfUpdatesAtATime() {
    increment();
    model.operations().updateConcurrently(List.of("n1", "n2"));
    lab.until(() -> lab.now().operations().value().intValue() == 3);

    for (var expected : List.of(1, 0, 0)) {
      model.timeline().rewind();
      lab.pulse();
      assertThat(lab.now().operations().value().intValue()).isEqualTo(expected);
      assertThat(lab.now().running()).hasSize(3);
    }
  }

  private void increment() {
    model.operations().operate("n1", 1);
    lab.until(() -> lab.value("n1") == 1);
  }

  private void assertHealsOnlyOnceConfirmed(String question) {
    assertThat(model.gate().confirmation().questionProperty().get()).isEqualTo(question);
    assertThat(lab.now().cutLinks()).hasSize(4);

    model.gate().confirmation().confirm();
    lab.pulse();

    assertThat(lab.now().cutLinks()).isEmpty();
  }
}
