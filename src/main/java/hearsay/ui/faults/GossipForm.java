package hearsay.ui.faults;

import hearsay.base.text.Texts;
import hearsay.journal.event.GossipSettings;
import hearsay.ui.control.FxmlForm;
import hearsay.ui.model.command.CommandGate;
import hearsay.ui.model.setup.ClusterChoice;
import java.math.BigInteger;
import javafx.beans.binding.Bindings;
import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.Spinner;
import javafx.scene.control.SpinnerValueFactory.IntegerSpinnerValueFactory;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.VBox;
import javafx.util.converter.IntegerStringConverter;

/// The section of the Faults tab that edits fan-out and anti-entropy. JavaFX thread only.
public final class GossipForm extends VBox {
  private static final Texts TEXTS = Texts.of(GossipForm.class);

  @FXML private Spinner<Integer> fanout;
  @FXML private Spinner<Integer> syncInterval;
  @FXML private Spinner<Integer> syncPeers;
  @FXML private Button gossipApply;

  public GossipForm(ClusterChoice choice, CommandGate gate) {
    FxmlForm.load(this, "gossip.fxml", TEXTS);
    configure(fanout, 1, GossipSettings.MAX_PEERS, 1);
    configure(
        syncInterval, GossipSettings.MIN_INTERVAL_MILLIS, GossipSettings.MAX_INTERVAL_MILLIS, 100);
    configure(syncPeers, 1, GossipSettings.MAX_PEERS, 1);
    choice.gossipProperty().subscribe(this::show);
    var isUnchanged =
        Bindings.createBooleanBinding(
            () -> entered().equals(choice.gossipProperty().get()),
            fanout.valueProperty(),
            syncInterval.valueProperty(),
            syncPeers.valueProperty(),
            choice.gossipProperty());
    var isBlocked = gate.obstacleProperty().isNotEmpty().or(gate.progressProperty().isNotEmpty());
    gossipApply.disableProperty().bind(isUnchanged.or(isBlocked));
    gossipApply.setOnAction(_ -> choice.gossip(entered()));
  }

  private void show(GossipSettings now) {
    fanout.getValueFactory().setValue(now.fanout());
    syncInterval.getValueFactory().setValue(now.syncIntervalMillis());
    syncPeers.getValueFactory().setValue(now.maxSyncPeers());
  }

  private GossipSettings entered() {
    return new GossipSettings(fanout.getValue(), syncInterval.getValue(), syncPeers.getValue());
  }

  private void configure(Spinner<Integer> spinner, int min, int max, int step) {
    spinner.addEventHandler(KeyEvent.KEY_PRESSED, key -> applyOnEnter(key, spinner));
    spinner.setValueFactory(new IntegerSpinnerValueFactory(min, max, min, step));
    spinner
        .getValueFactory()
        .setConverter(
            new IntegerStringConverter() {
              @Override
              public Integer fromString(String written) {
                try {
                  var number = new BigInteger(written.strip());
                  return showInEditor(spinner, Math.clamp(number.doubleValue(), min, max));
                } catch (NumberFormatException e) {
                  return showInEditor(spinner, spinner.getValue());
                }
              }
            });
  }

  /// The spinner also gives up the focus, so that the digit keys work as shortcuts again.
  private void applyOnEnter(KeyEvent key, Spinner<Integer> spinner) {
    if (key.getCode() == KeyCode.ENTER) {
      spinner.commitValue();
      gossipApply.fire(); // does nothing while disabled
      requestFocus();
    }
  }

  /// Shows `number` in the spinner's editor. JavaFX does not refresh the editor's text if the
  /// spinner's value is unchanged.
  private static int showInEditor(Spinner<Integer> spinner, double number) {
    spinner.getEditor().setText(Integer.toString((int) number));
    return (int) number;
  }
}
