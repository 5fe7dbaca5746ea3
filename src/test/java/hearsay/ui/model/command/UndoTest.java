package hearsay.ui.model.command;

import static org.assertj.core.api.Assertions.assertThat;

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
  private final PulsedLab lab = new PulsedLab();
  private final LabViewModel model = lab.model();
  private final LinkCommands links = model.links();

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
  void backGoesOverCutsCrashesAndUpdatesInTheirOrder() {
    var partition = lab.now().cutLinks();
    increment();
    links.cut(Set.of(new Link("n2", "n3")));
    model.nodes().crash("n3");

    back();
    assertThat(lab.now().down()).isEmpty();
    assertThat(lab.now().cutLinks()).hasSize(6);
    back();
    assertThat(lab.now().cutLinks()).isEqualTo(partition);
    assertThat(lab.value("n1")).isEqualTo(1);
    back();
    assertThat(lab.now().cutLinks()).isEqualTo(partition);
    assertThat(lab.value("n1")).isZero();
    back();
    assertThat(lab.now().cutLinks()).isEmpty();
  }

  @Test
  void backGoesOverOneBatchOfUpdatesAtATime() {
    increment();
    model.operations().updateConcurrently(List.of("n1", "n2"));
    lab.until(() -> lab.now().operations().value().intValue() == 3);

    for (var expected : List.of(1, 0, 0)) {
      back();
      assertThat(lab.now().operations().value().intValue()).isEqualTo(expected);
      assertThat(lab.now().running()).hasSize(3);
    }
  }

  private void increment() {
    model.operations().operate("n1", 1);
    lab.until(() -> lab.value("n1") == 1);
  }

  private void back() {
    model.steps().back();
    lab.pulse();
  }
}
