package hearsay.ui.model;

import hearsay.cluster.Cluster;
import hearsay.cluster.Engine;
import hearsay.cluster.link.Partitions;
import hearsay.cluster.settings.Capabilities;
import hearsay.cluster.settings.Capability;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.description.Description;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.run.RunController;
import hearsay.ui.model.command.History;
import hearsay.ui.model.command.OperationCommands;
import hearsay.ui.model.history.Playback;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.message.Confirmation;
import hearsay.ui.model.presentation.ShownPresentation;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.setup.Comparison;
import hearsay.ui.model.setup.ComparisonVariant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanExpression;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.Property;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.collections.ObservableMap;
import javafx.util.Subscription;
import org.jspecify.annotations.Nullable;

/// The comparison view, which shows either a recording or a comparison cluster. That cluster
/// differs from the main cluster in one setting, and every command goes to both clusters. It has
/// its own [LabViewModel], so the usual views can display it. Application thread only.
public final class ComparisonViewModel implements Comparison {
  private static final ComparisonVariant.OtherEngine BUILT_IN =
      new ComparisonVariant.OtherEngine(Capabilities.BUILT_IN.name(), Cluster::start);

  private final RunController run;
  private final Confirmation confirmation;
  private final Timeline timeline;
  private final ShownPresentation presentation;
  private final Appearance appearance;
  private final BooleanProperty treeShown;
  private final ObservableMap<String, double[]> positions;
  private final ReadOnlyObjectWrapper<@Nullable LabViewModel> shown = new ReadOnlyObjectWrapper<>();
  private final ReadOnlyObjectWrapper<Set<String>> differing =
      new ReadOnlyObjectWrapper<>(Set.of());

  private final ReadOnlyBooleanWrapper visible = new ReadOnlyBooleanWrapper(true);

  /// Whether the compared recording was opened while the main view showed history.
  private boolean isBesidePast;

  private List<ComparisonVariant.OtherEngine> engines = List.of();

  private Supplier<String> mainTitle = () -> "";
  private Supplier<String> otherTitle = () -> "";

  /// The comparison cluster that is shown; null for a recording.
  private @Nullable Engine other;

  /// Ends the sharing of view settings with the shown view model.
  private Subscription shared = Subscription.EMPTY;

  ComparisonViewModel(
      RunController run,
      Timeline timeline,
      ShownPresentation presentation,
      Appearance appearance,
      BooleanProperty treeShown,
      ObservableMap<String, double[]> positions,
      Confirmation confirmation) {
    this.confirmation = confirmation;
    this.run = run;
    this.timeline = timeline;
    this.presentation = presentation;
    this.appearance = appearance;
    this.treeShown = treeShown;
    this.positions = positions;
  }

  /// The view model of the compared cluster or recording; null if nothing is being compared.
  public ReadOnlyObjectProperty<@Nullable LabViewModel> shownProperty() {
    return shown.getReadOnlyProperty();
  }

  @Override
  public Optional<Engine> engine() {
    return Optional.ofNullable(other);
  }

  @Override
  public Optional<ClusterSnapshot> snapshot() {
    return visible.get()
        ? Optional.ofNullable(shown.get()).map(model -> model.snapshotProperty().get())
        : Optional.empty();
  }

  /// Whether the comparison view is visible; false while an unrelated run is shown.
  public ReadOnlyBooleanProperty visibleProperty() {
    return visible.getReadOnlyProperty();
  }

  /// The nodes whose values or items differ between the main view and the comparison view.
  public ReadOnlyObjectProperty<Set<String>> differingProperty() {
    return differing.getReadOnlyProperty();
  }

  /// Whether any link of the comparison cluster has a fault.
  public BooleanExpression somethingToHeal() {
    return BooleanExpression.booleanExpression(
        shown.flatMap(model -> model.links().somethingToHealProperty()).orElse(false));
  }

  /// The variants that the running cluster can be compared with.
  public List<ComparisonVariant> variants() {
    if (!run.abilities().supported().contains(Capability.RULES)) {
      return List.of(ComparisonVariant.of(BUILT_IN));
    }
    var settings = run.setup();
    var offers = ComparisonVariant.offers(settings, run.basis().nodes().size());
    return Rule.COUNTERS.contains(settings.rule()) && !settings.gossipMode().hasRounds()
        ? Stream.concat(offers.stream(), engines.stream().map(ComparisonVariant::of)).toList()
        : offers;
  }

  public void setOtherEngines(List<ComparisonVariant.OtherEngine> others) {
    engines = List.copyOf(others);
  }

  public String label(ComparisonVariant offer) {
    return offer.text(run.setup());
  }

  @Override
  public String mainTitle() {
    return mainTitle.get();
  }

  @Override
  public String otherTitle() {
    return otherTitle.get();
  }

  /// Shows the comparison cluster that has started with a new main cluster, if there is one.
  void clusterChanged(History history, OperationCommands operations, boolean isFresh) {
    detach();
    if (run.comparison().orElse(null) instanceof ComparisonVariant variant) {
      var own = run.engines().getFirst();
      var beside = run.engines().getLast();
      var model = LabViewModel.ofOtherSide(run, history, isFresh);
      model.operations().shareArmedWith(operations);
      other = beside;
      show(
          model,
          () -> variant.name(own, timeline.shown()),
          () -> variant.name(beside, model.snapshotProperty().get()));
    }
  }

  @Override
  public void compare(Journal recording, Supplier<String> mainHeading, Supplier<String> name) {
    end();
    detach();
    var model = LabViewModel.ofRecordingBeside(run.settings());
    model.recordings().showEnd(name, recording, List.of());
    show(model, mainHeading, name);
    isBesidePast = !timeline.isLive();
  }

  private void show(LabViewModel model, Supplier<String> mainHeading, Supplier<String> name) {
    model.gate().shareConfirmation(confirmation);
    model.presentation().set(presentation.get());
    model.comparison().differing.bind(differing);
    mainTitle = mainHeading;
    otherTitle = name;
    var looks = model.appearance();
    share(looks.levelProperty(), appearance.levelProperty());
    share(looks.stageProperty(), appearance.stageProperty());
    share(looks.allMessagesProperty(), appearance.allMessagesProperty());
    share(looks.darkProperty(), appearance.darkProperty());
    share(looks.projectorProperty(), appearance.projectorProperty());
    share(looks.controlsShownProperty(), appearance.controlsShownProperty());
    share(looks.reducedMotionProperty(), appearance.reducedMotionProperty());
    share(looks.scaleProperty(), appearance.scaleProperty());
    share(looks.viewportProperty(), appearance.viewportProperty());
    looks.windowScaleProperty().bind(appearance.windowScaleProperty());
    share(model.selection().treeShownProperty(), treeShown);
    Bindings.bindContentBidirectional(model.positions(), positions);
    shown.set(model);
  }

  private <T> void share(Property<T> other, Property<T> main) {
    other.bindBidirectional(main);
    shared = shared.and(() -> other.unbindBidirectional(main));
  }

  /// Clears the comparison view's selection, highlight and status explanation. Returns whether
  /// anything was cleared.
  public boolean clearSelection() {
    var model = shown.get();
    if (model == null) {
      return false;
    }
    var selection = model.selection().selectionProperty();
    var why = model.verdict().whyShownProperty();
    var wasSelected = why.get() || !(selection.get() instanceof Selection.None);
    why.set(false);
    selection.set(Selection.NONE);
    return model.selection().clearHighlight() || wasSelected;
  }

  /// Previews a partition on the comparison cluster's links. A null `cut` clears the preview.
  public void preview(Partitions.@Nullable Cut cut) {
    var model = shown.get();
    if (model != null && cut != null && isRunning()) {
      model.links().showPreview(cut.among(model.snapshotProperty().get().links().keySet()));
    } else if (model != null) {
      model.links().clearPreview();
    }
  }

  @Override
  public void end() {
    if (other == null) {
      detach();
    }
    run.endComparison();
  }

  void onClusterEnded() {
    if (other != null) {
      detach();
    }
  }

  private void detach() {
    var model = shown.get();
    if (model != null) {
      shown.set(null);
      differing.set(Set.of());
      shared.unsubscribe();
      shared = Subscription.EMPTY;
      Bindings.unbindContentBidirectional(model.positions(), positions);
      other = null;
      otherTitle = () -> ""; // the old supplier would retain the other side and its journal
      isBesidePast = false;
    }
  }

  void onFrame(ShownMoment showing, long realNanos) {
    var model = shown.get();
    if (model != null) {
      var isPaired = other != null && timeline.run().counterpart().isPresent();
      visible.set(isPaired || timeline.isLive() || isBesidePast);
      if (isPaired) {
        align(model.timeline(), showing);
      }
      model.presentation().set(presentation.get());
      model.pulse(realNanos);
      differing.set(
          visible.get() ? differing(timeline.shown(), model.snapshotProperty().get()) : Set.of());
    }
  }

  int pauseMillis(long realNanos) {
    var model = shown.get();
    return model == null ? Integer.MAX_VALUE : model.pauseMillis(realNanos);
  }

  private static Set<String> differing(ClusterSnapshot here, ClusterSnapshot there) {
    var differing = new HashSet<String>();
    for (NodeSnapshot node : here.nodes().values()) {
      there
          .node(node.name())
          .filter(other -> !value(other).equals(value(node)))
          .ifPresent(other -> differing.add(other.name()));
    }
    return differing;
  }

  private static String value(NodeSnapshot node) {
    return Description.value(node, Object::toString);
  }

  /// Moves the comparison cluster's timeline to the step and the time that the main view shows.
  private void align(Timeline beside, ShownMoment showing) {
    if (showing.isLive()) {
      beside.backToLive();
      return;
    }
    var place = timeline.place();
    var to =
        place.run().counterpartAt(place.position(), showing.wallNanos() / 1_000_000).orElseThrow();
    beside.speedProperty().set(timeline.speedProperty().get());
    if (timeline.isPlayingStep() || timeline.isStepPaused()) {
      int taken = to.run().stepsBefore(to.position());
      if (showing.isJump() && taken > 0) {
        beside.show(to);
        beside.playStep(taken - 1);
      }
      beside.setStepPaused(timeline.isStepPaused());
      return;
    }
    beside.playback().setHoldTime(showing.wallNanos());
    var at = beside.place();
    // The other side has different changes, so playing them one by one would drift apart.
    var isPlaying =
        timeline.playingProperty().get() && timeline.speedProperty().get() != Playback.ONE_BY_ONE;
    if (beside.isLive()
        || beside.isPlayingStep()
        || !at.run().equals(to.run())
        || (showing.isJump() && showing.fresh().isEmpty())) {
      beside.show(to);
    } else if (to.position() > at.position()
        // During playback the other side may be one frame ahead.
        || (to.position() < at.position() && (showing.isJump() || !isPlaying))) {
      beside.seek(to.position());
    }

    if (isPlaying && !beside.isAtEnd()) {
      beside.play();
    } else {
      beside.stopPlaying();
    }
  }
}
