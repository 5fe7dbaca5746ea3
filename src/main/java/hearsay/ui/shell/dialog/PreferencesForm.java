package hearsay.ui.shell.dialog;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.ui.control.FxmlForm;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.model.StartChoice;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.LabSettings;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.property.ObjectProperty;
import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.RadioButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;

/// The preferences form. Every change takes effect immediately. The `userData` of each radio button
/// is its value as a string; the empty string means "follow the system".
final class PreferencesForm extends GridPane {
  private static final Texts TEXTS = Texts.of(PreferencesForm.class);

  @FXML private ToggleGroup theme;
  @FXML private ToggleGroup motion;
  @FXML private ToggleGroup language;
  @FXML private HBox languages;
  @FXML private Button smallerText;
  @FXML private Button largerText;
  @FXML private Label textScale;
  @FXML private CheckBox showKeys;
  @FXML private Label startup;
  @FXML private Button saveStartup;
  @FXML private Button resetStartup;

  /// Whether the form itself, rather than the user, is selecting a radio button.
  private boolean isUpdating;

  PreferencesForm(
      Appearance appearance, StartChoice start, Supplier<LabSettings.WindowSize> windowSize) {
    FxmlForm.load(this, "preferences.fxml", TEXTS);
    bindOverride(theme, appearance.chosenDarkProperty());
    // Unlike the toolbar's theme button, a choice made here also applies to later launches.
    var saved = start.chosenProperty();
    onChoice(theme, _ -> saved.set(saved.get().withDark(appearance.chosenDarkProperty().get())));
    bindOverride(motion, appearance.chosenReducedMotionProperty());
    bindLanguage(appearance);
    smallerText.setOnAction(_ -> appearance.zoomOut());
    largerText.setOnAction(_ -> appearance.zoomIn());
    var scale = appearance.scaleProperty();
    LocalizedBindings.bind(
        textScale.textProperty(), () -> TEXTS.get("text.scale", scale.get()), scale);
    showKeys.selectedProperty().bindBidirectional(appearance.keysShownProperty());
    bindStartup(start, windowSize);
  }

  private void bindOverride(ToggleGroup group, ObjectProperty<@Nullable Boolean> override) {
    override.subscribe(value -> select(group, Objects.toString(value, "")));
    onChoice(group, value -> override.set(value.isEmpty() ? null : Boolean.valueOf(value)));
  }

  private void bindLanguage(Appearance appearance) {
    for (var locale : Language.ALL) {
      var button = new RadioButton(Language.name(locale));
      button.setUserData(locale.toLanguageTag());
      button.setToggleGroup(language);
      languages.getChildren().add(button);
    }
    appearance.languageProperty().subscribe(_ -> select(language, appearance.languageInUse()));
    onChoice(language, appearance::setLanguage);
  }

  private void bindStartup(StartChoice start, Supplier<LabSettings.WindowSize> windowSize) {
    var isDefault = start.chosenProperty().isEqualTo(LabSettings.DEFAULT.start());
    LocalizedBindings.bind(
        startup.textProperty(),
        () -> TEXTS.get(isDefault.get() ? "startup.default" : "startup.saved"),
        isDefault);
    resetStartup.disableProperty().bind(isDefault);
    resetStartup.setOnAction(_ -> start.chosenProperty().set(LabSettings.DEFAULT.start()));
    saveStartup.setOnAction(_ -> start.save(windowSize.get()));
  }

  private void select(ToggleGroup group, String value) {
    isUpdating = true;
    group.getToggles().stream()
        .filter(button -> value.equals(button.getUserData()))
        .forEach(group::selectToggle);
    isUpdating = false;
  }

  private void onChoice(ToggleGroup group, Consumer<String> action) {
    group
        .selectedToggleProperty()
        .subscribe((_, button) -> {
          if (button != null && !isUpdating) {
            action.accept((String) button.getUserData());
          }
        });
  }
}
