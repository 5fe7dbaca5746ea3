package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.RowOrder;
import hearsay.journal.importer.RecordingLoader;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.SettingsFile;
import hearsay.ui.model.settings.StageView;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Released files can hold queries and row orders, which the window can no longer create.
@Tag("long")
class ReleasedFilesOnScreenTest {
  private static final Path RELEASE = Path.of("src/test/resources/hearsay/released/a7cb4132");

  @RegisterExtension
  private final LabOnScreen lab =
      new LabOnScreen(
          () ->
              new LabViewModel(
                  Cluster.start(ClusterSettings.of(3)),
                  new SettingsFile(RELEASE.resolve("settings.json")).load().settings()),
          DetailLevel.EXPLORE);

  @Test
  void aSavedQueryIsSearchedAsTextAndStaysInTheSettings() {
    lab.click("#tab-events");
    lab.until(() -> lab.isShown("#eventFilters") && listedEvents() > 0);

    lab.choose("#eventFilters", "mine");

    lab.until(() -> ((TextField) lab.node("#eventSearch")).getText().equals("node=n2"));
    lab.until(() -> listedEvents() == 0);
    var saved = lab.onFx(lab.viewModel()::settings);
    assertThat(saved.panes().filters()).isEqualTo(Map.of("mine", "node=n2"));

    // A broken search would list nothing either, so check that plain text finds its events.
    lab.run(() -> ((TextField) lab.node("#eventSearch")).setText("n2"));
    lab.until(() -> listedEvents() > 0);
  }

  private int listedEvents() {
    return ((ListView<?>) lab.node(".event-list .list-view")).getItems().size();
  }

  @Test
  void aRowOrderAppliesWhileItsRecordingIsOpenAndIsSavedAgain(@TempDir Path folder)
      throws Exception {
    var stored = new RowOrder(List.of("n2", "n1"), Set.of("n1"), Set.of("n3"));
    var sessions = lab.viewModel().recordings();
    var rowOrder = lab.viewModel().selection().rowOrderProperty();
    lab.run(() -> lab.viewModel().appearance().stageProperty().set(StageView.DIAGRAM));

    lab.run(() -> sessions.open(RELEASE.resolve("every-event.hearsay")));
    lab.until(() -> rowOrder.get().equals(stored));

    var saved = new CompletableFuture<Path>();
    lab.run(() -> sessions.save(folder.resolve("again.hearsay"), saved::complete));
    lab.until(saved::isDone);
    assertThat(RecordingLoader.read(saved.get(), _ -> {}).rows()).isEqualTo(stored);

    lab.run(sessions::close);
    assertThat(lab.onFx(rowOrder::get)).isEqualTo(RowOrder.DEFAULT);
  }
}
