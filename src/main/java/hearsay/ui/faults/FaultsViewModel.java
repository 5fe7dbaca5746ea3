package hearsay.ui.faults;

import hearsay.base.text.Language;
import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.cluster.link.FaultsPreview;
import hearsay.cluster.link.Partitions.Cut;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.LinkSnapshot;
import hearsay.journal.text.FaultText;
import hearsay.ui.model.command.CommandGate;
import hearsay.ui.model.command.LinkCommands;
import hearsay.ui.model.command.PartitionOffers;
import hearsay.ui.model.pulse.PulseListeners;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.selection.SelectionState;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import org.jspecify.annotations.Nullable;

/// View model of the faults pane: the links to change, the fault form, and a preview of the change.
/// Application thread only; does not need the JavaFX toolkit.
public final class FaultsViewModel {
  private static final Texts TEXTS = Texts.of(FaultsViewModel.class);

  private final LinkCommands commands;
  private final Supplier<Cut> halves;
  private final ObjectProperty<Selection> selection;
  private final ReadOnlyStringProperty obstacle;
  private final FaultForm form = new FaultForm();
  private final PickedFrame frame;
  private final ObjectProperty<Scope> scope = new SimpleObjectProperty<>(Scope.ALL);
  private final ObjectProperty<@Nullable Link> link = new SimpleObjectProperty<>(null);
  private final ObservableValue<ProcessNames> names;
  private final ReadOnlyStringWrapper preview = new ReadOnlyStringWrapper("");
  private final ReadOnlyStringWrapper time = new ReadOnlyStringWrapper("");
  private final ReadOnlyBooleanWrapper applicable = new ReadOnlyBooleanWrapper();
  private final ObservableList<FaultyLinkRow> faultyLinks = FXCollections.observableArrayList();
  private ClusterSnapshot now;
  private Locale language = Language.current();
  private boolean isStale = true;
  private FaultsPreview previewed = new FaultsPreview("", List.of());

  public FaultsViewModel(
      LinkCommands commands,
      PartitionOffers partitions,
      CommandGate gate,
      SelectionState selectionState,
      ReadOnlyObjectProperty<ClusterSnapshot> snapshot,
      PulseListeners pulses) {
    this.commands = commands;
    halves = () -> partitions.halves().cut();
    obstacle = gate.obstacleProperty();
    selection = selectionState.selectionProperty();
    frame = new PickedFrame(commands.messages());
    now = snapshot.get();
    names = snapshot.map(ClusterSnapshot::names);
    refresh();
    selection.subscribe(this::follow);
    scope.subscribe((before, after) -> show());
    form.onChange(() -> isStale = true);
    obstacle.subscribe((before, after) -> isStale = true);
    pulses.add(this::onFrame);
  }

  FaultForm form() {
    return form;
  }

  PickedFrame frame() {
    return frame;
  }

  ObjectProperty<Scope> scopeProperty() {
    return scope;
  }

  /// The link that was selected last; null if there is none.
  ObjectProperty<@Nullable Link> linkProperty() {
    return link;
  }

  /// A description of the unapplied fault edits, updated once per frame; empty if there are none.
  ReadOnlyStringProperty previewProperty() {
    return preview.getReadOnlyProperty();
  }

  /// A hint that explains how the real-time delays in the fault form relate to cluster time.
  ReadOnlyStringProperty timeProperty() {
    return time.getReadOnlyProperty();
  }

  /// The reason why faults cannot be changed now, or an empty string if they can be changed.
  ReadOnlyStringProperty obstacleProperty() {
    return obstacle;
  }

  /// Whether the fault form holds a change that can be applied; updated once per frame.
  ReadOnlyBooleanProperty applicableProperty() {
    return applicable.getReadOnlyProperty();
  }

  /// The links that have faults, in natural order.
  ObservableList<FaultyLinkRow> faultyLinks() {
    return faultyLinks;
  }

  void apply() {
    apply("");
  }

  private void apply(String title) {
    updatePreview();
    if (applicable.get()) {
      var change = change();
      form.commit();
      commands.applyFaults(change, title + previewed.caption());
    }
  }

  void reset() {
    form.reset();
  }

  /// Applies a fault preset immediately. If all links are being edited, [FaultPreset#CONTINENTS]
  /// delays only the links between the two halves of the cluster.
  void apply(FaultPreset preset) {
    var title = preset.title() + " · ";
    if (preset != FaultPreset.CONTINENTS || scope.get() != Scope.ALL) {
      form.fill(preset.faults(), now.clockRate());
      apply(preset == FaultPreset.NONE ? "" : title);
      return;
    }
    form.reset();
    var crossesHalves = halves.get().rule();
    BiFunction<Link, LinkFaults, LinkFaults> change =
        (link, had) ->
            (crossesHalves.test(link) ? preset.faults() : LinkFaults.NONE)
                .withSevered(had.isSevered());
    if (links().stream().anyMatch(it -> !change.apply(it, faults(it)).equals(faults(it)))) {
      var text = FaultText.of(preset.faults(), now.clockRate());
      commands.applyFaults(change, title + TEXTS.get("preset.between", text));
    }
  }

  void select(Link chosen) {
    selection.set(new Selection.Direction(chosen));
  }

  private void follow(Selection selected) {
    frame.select(selected, now);
    switch (selected) {
      case Selection.Direction(var chosen) -> choose(chosen);
      case Selection.Frame picked -> choose(picked.link());
      case Selection.None _, Selection.Node _, Selection.Event _ -> {}
    }
  }

  /// Selects a link, discarding edits made for a different one.
  private void choose(Link chosen) {
    if (!chosen.equals(link.get())) {
      form.reset();
      link.set(chosen);
    }
    if (scope.get() == Scope.ALL) {
      scope.set(Scope.ONE_WAY);
    }
    show();
  }

  private void onFrame(ShownMoment showing) {
    now = showing.snapshot();
    frame.onFrame(now);
    if (showing.isJump()
        || !language.equals(Language.current())
        || showing.fresh().stream().anyMatch(it -> affectsLinks(it.event()))) {
      refresh();
    }
    if (isStale) {
      updatePreview();
    }
  }

  private static boolean affectsLinks(JournalEvent event) {
    return event instanceof JournalEvent.LinkFaultsChanged
        || event instanceof JournalEvent.TopologyChanged
        || event instanceof JournalEvent.NodeRemoved
        || event instanceof JournalEvent.PaceChanged
        || event instanceof JournalEvent.ClusterStarted;
  }

  private void refresh() {
    language = Language.current();
    time.set(timeText(now.clockRate()));
    faultyLinks.setAll(
        now.links().values().stream()
            .filter(it -> !it.faults().equals(LinkFaults.NONE))
            .sorted(
                Comparator.comparing((LinkSnapshot it) -> it.link().from(), NodeNames.ORDER)
                    .thenComparing(it -> it.link().to(), NodeNames.ORDER))
            .map(it -> FaultyLinkRow.of(it, now))
            .toList());
    var chosen = link.get();
    if (chosen != null && !now.links().containsKey(chosen)) {
      link.set(null);
      scope.set(Scope.ALL);
    }
    show();
  }

  private static String timeText(double clockRate) {
    return clockRate >= 1 ? TEXTS.get("time.real") : TEXTS.get("time.slower");
  }

  private Set<Link> links() {
    return scope.get().links(link.get(), now.links().keySet());
  }

  private LinkFaults faults(Link of) {
    return now.link(of).orElseThrow().faults();
  }

  private void show() {
    // Links to external nodes have no faults, and would make every field appear mixed.
    var ours = links().stream().filter(it -> !NodeNames.isAddress(it.to())).toList();
    form.setCurrent(
        (ours.isEmpty() ? links() : ours).stream().map(this::faults).toList(), now.clockRate());
    isStale = true;
  }

  /// Returns a function that applies the form's edits to a link's faults. [Scope#ALL] includes the
  /// links of the comparison cluster.
  private BiFunction<Link, LinkFaults, LinkFaults> change() {
    var typed = form.change(now.clockRate());
    var isAll = scope.get() == Scope.ALL;
    var meant = links();
    return (link, had) -> isAll || meant.contains(link) ? typed.apply(had) : had;
  }

  private Map<Link, LinkFaults> wanted() {
    var change = change();
    var wanted = new LinkedHashMap<Link, LinkFaults>();
    links().forEach(it -> wanted.put(it, change.apply(it, faults(it))));
    return wanted;
  }

  /// Recomputes the preview of the fault edits. Edits trigger at most one call per frame, because a
  /// call takes several milliseconds for 10,000 links.
  private void updatePreview() {
    isStale = false;
    previewed =
        form.isEdited() && form.isValid()
            ? FaultsPreview.of(now, wanted())
            : new FaultsPreview("", List.of());
    preview.set(now.names().in(String.join("\n", previewed.lines())));
    applicable.set(!previewed.caption().isEmpty() && obstacle.get().isEmpty());
  }

  ObservableValue<ProcessNames> names() {
    return names;
  }
}
