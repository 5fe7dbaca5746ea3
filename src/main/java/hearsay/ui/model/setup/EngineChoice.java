package hearsay.ui.model.setup;

import hearsay.base.text.Texts;
import hearsay.cluster.ClusterFactory;
import hearsay.cluster.Engine;
import hearsay.cluster.settings.Capabilities;
import hearsay.cluster.settings.Capability;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.EngineOption;
import hearsay.run.Callback;
import hearsay.run.RunController;
import hearsay.run.Scene;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.message.Notices;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.value.ObservableValue;
import org.jspecify.annotations.Nullable;

/// The running engine's supported features and tuning options. Application thread only.
public final class EngineChoice {
  private static final Texts TEXTS = Texts.of(EngineChoice.class);

  private final RunController run;
  private final @Nullable Engine otherSide;

  private final Notices notices;
  private final ReadOnlyObjectWrapper<Capabilities> abilities;

  /// Creates the model of the main view, or of the comparison cluster `otherSide`.
  public EngineChoice(RunController run, @Nullable Engine otherSide, Notices notices) {
    this.otherSide = otherSide;
    this.notices = notices;
    this.run = run;

    abilities = new ReadOnlyObjectWrapper<>(currentAbilities());
  }

  /// The features that the main cluster supports. During a comparison, only the features that both
  /// clusters support are included.
  public ReadOnlyObjectProperty<Capabilities> abilitiesProperty() {
    return abilities.getReadOnlyProperty();
  }

  public boolean can(Capability ability) {
    return abilities.get().supported().contains(ability);
  }

  public ObservableValue<Boolean> offers(Capability ability) {
    return abilities.map(each -> each.supported().contains(ability));
  }

  /// Describes a third-party engine's options and how its links are cut. The text is empty for the
  /// built-in engine.
  public String text() {
    var engine = abilities.get();
    return engine.isBuiltIn()
        ? ""
        : engine.name()
            + ": "
            + Stream.concat(
                    Stream.of(engine.cutDescription()),
                    engine.options().stream().map(tuning -> tuning.label() + " " + tuning.chosen()))
                .collect(Collectors.joining(" · "));
  }

  /// Starts the first cluster in the background, so that the window can open immediately.
  public void begin(ClusterFactory engine, ClusterSettings settings) {
    run.begin(
        Scene.of(settings),
        engine,
        Callback.of(
            _ -> {},
            reason ->
                notices.add(
                    Notice.warning(
                        TEXTS.phrase("engine.failed", reason), TEXTS.phrase("engine.remedy")))));
  }

  /// Starts over with the engine option `tuning` set to `value`.
  public void askFor(EngineOption tuning, String value) {
    askFor(Map.of(tuning.key(), value));
  }

  public void askForDefaults() {
    var usual = new LinkedHashMap<String, String>();
    abilities.get().options().forEach(each -> usual.put(each.key(), each.values().getFirst()));
    askFor(usual);
  }

  /// Starts over with the settings that spread updates fastest.
  public void askForFastest() {
    var fastest = new LinkedHashMap<String, String>();
    abilities.get().options().forEach(each -> fastest.put(each.key(), each.fastest()));
    askFor(fastest);
  }

  private void askFor(Map<String, String> chosen) {
    run.submit(() ->
        run.begin(
            Scene.of(run.setup()),
            run.engines().getFirst().withOptions(chosen),
            Callback.of(_ -> {}, notices::failedToStart)));
  }

  private Capabilities currentAbilities() {
    return otherSide == null
        ? run.abilities()
        : otherSide.capabilities().intersect(run.abilities());
  }

  public void onFrame() {
    abilities.set(currentAbilities());
  }
}
