package hearsay.ui.inspector;

import hearsay.base.text.Language;
import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.spread.FrameHistory;
import hearsay.ui.inspector.content.Action;
import hearsay.ui.inspector.content.Inspection;
import hearsay.ui.inspector.content.Section;
import hearsay.ui.model.ComparisonViewModel;
import hearsay.ui.model.command.LinkCommands;
import hearsay.ui.model.command.NodeCommands;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.pulse.PulseListener;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.selection.SelectionState;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Locale;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/// The inspector's content and actions, which follow the selection and the displayed time.
///
/// Results of journal searches are cached until the selection changes or the user seeks. This class
/// is confined to the application thread but does not need the JavaFX toolkit.
public final class InspectorViewModel implements PulseListener {
  private static final Texts TEXTS = Texts.of(InspectorViewModel.class);

  /// The minimum time between automatic refreshes. Text that changed faster would be hard to read.
  private static final long MIN_REFRESH_NANOS = 250_000_000;

  private static final long TENTH_NANOS = 100_000_000;

  private static final long SECOND_NANOS = 1_000_000_000;

  /// The cache key of the inspector's content. `tenths` is cluster time in tenths of a second, and
  /// `seconds` is wall-clock time.
  private record Key(
      long position,
      long tenths,
      long seconds,
      boolean isLive,
      boolean canAct,
      Selection selection,
      SelectionState.Highlight light,
      String compared,
      long beside,
      Journal journal,
      Locale language) {}

  private final NodeCommands nodes;
  private final LinkCommands links;
  private final SelectionState selectionState;
  private final Timeline timeline;
  private final ComparisonViewModel comparison;
  private final StartTimeIndex startTimes = new StartTimeIndex();
  private final ReadOnlyObjectWrapper<Inspection> inspection =
      new ReadOnlyObjectWrapper<>(Inspection.NONE);
  private @Nullable NodeHistory history;
  private @Nullable Key shownKey;
  private long refreshedAtNanos;
  private Optional<FrameHistory> story = Optional.empty();
  private Selection cachedSelection = Selection.NONE;
  private @Nullable Journal cachedJournal;
  private String compared = "";
  private ProcessNames names = ProcessNames.NONE;

  public InspectorViewModel(
      NodeCommands nodes,
      LinkCommands links,
      SelectionState selectionState,
      Timeline timeline,
      ComparisonViewModel comparison) {
    this.comparison = comparison;
    this.nodes = nodes;
    this.links = links;
    this.selectionState = selectionState;
    this.timeline = timeline;
  }

  public ReadOnlyObjectProperty<Inspection> inspectionProperty() {
    return inspection.getReadOnlyProperty();
  }

  public ProcessNames names() {
    return names;
  }

  /// Returns the name of the node compared with the selected one, or an empty string.
  public String compared() {
    return compared;
  }

  /// Sets the node to compare with the selected one. An empty name ends the comparison.
  public void compare(String node) {
    compared = node;
  }

  /// Runs the command of an inspector button. [Action.Command.Compare] is not handled here: the
  /// view opens a menu of nodes and then calls [#compare].
  public void perform(Action.Command command) {
    switch (command) {
      case Action.Command.Crash(var node) -> nodes.crash(node);
      case Action.Command.Restart(var node) -> nodes.restart(node);
      case Action.Command.Isolate(var node) -> links.isolate(node);
      case Action.Command.Compare _ -> {}
      case Action.Command.ToggleLink(var link) -> links.toggle(link);
      case Action.Command.ShowCausality(var position) -> selectionState.showCausality(position);
      case Action.Command.Trace(var position) -> selectionState.trace(position);
      case Action.Command.ClearHighlight _ -> selectionState.clearHighlight();
      case Action.Command.GoTo(var position) -> timeline.seek(position + 1);
      case Action.Command.Select(var selection) -> select(selection);
    }
  }

  public void select(Selection selection) {
    selectionState.selectionProperty().set(selection);
  }

  @Override
  public void onFrame(ShownMoment showing) {
    var journal = timeline.journal();
    var selection = selectionState.selectionProperty().get();
    startTimes.update(journal);
    updateCache(showing, journal, selection);
    var key = key(showing, journal, selection);
    if (needsRefresh(key, showing)) {
      shownKey = key;
      refreshedAtNanos = showing.wallNanos();
      var context =
          new InspectionContext(
              showing, timeline.times(), startTimes, timeline.isRecording(), key.canAct());
      names = showing.snapshot().names();
      var now = names.draft(() -> withOverlays(inspect(context, selection), context)).with(names);
      if (!now.equals(inspection.get())) {
        inspection.set(now);
      }
    }
  }

  private Key key(ShownMoment showing, Journal journal, Selection selection) {
    var light = selectionState.highlightProperty().get();
    // The cluster summary shows no times.
    var isTimeless =
        selection instanceof Selection.None && light instanceof SelectionState.Highlight.None;
    return new Key(
        showing.snapshot().position(),
        isTimeless ? 0 : showing.clusterNanos() / TENTH_NANOS,
        isTimeless ? 0 : showing.wallNanos() / SECOND_NANOS,
        showing.isLive(),
        nodes.canAct(),
        selection,
        light,
        compared,
        comparison.snapshot().map(ClusterSnapshot::position).orElse(-1L),
        journal,
        Language.current());
  }

  /// Whether to rebuild the content. User actions take effect immediately; other changes are
  /// throttled.
  private boolean needsRefresh(Key key, ShownMoment showing) {
    if (shownKey == null || showing.isJump()) {
      return true;
    }
    var isSameQuestion =
        key.selection().equals(shownKey.selection())
            && key.light().equals(shownKey.light())
            && key.compared().equals(shownKey.compared())
            && key.language().equals(shownKey.language())
            && key.isLive() == shownKey.isLive();
    // A live view always gets another frame, but this may be the last frame of a replay.
    var isGoingOn = showing.isLive() || !showing.fresh().isEmpty();
    var isTooSoon =
        Math.abs(showing.wallNanos() - refreshedAtNanos)
            < showing.redrawIntervalNanos(MIN_REFRESH_NANOS);
    return !(isSameQuestion && isGoingOn && isTooSoon) && !key.equals(shownKey);
  }

  private void updateCache(ShownMoment showing, Journal journal, Selection selection) {
    var isOther =
        showing.isJump() || journal != cachedJournal || !selection.equals(cachedSelection);
    switch (selection) {
      case Selection.Node(var node) ->
          history =
              isOther || history == null
                  ? NodeHistory.of(journal, node, showing.snapshot().position())
                  : history.after(showing, journal);
      case Selection.Frame frame when isOther || hasNewEvents(showing, frame) ->
          story =
              FrameHistory.of(journal, frame.sentPosition(), showing.snapshot().position())
                  .filter(any -> frame.sentPosition() < showing.snapshot().position());
      case Selection.Frame _, Selection.Direction _, Selection.Event _, Selection.None _ -> {}
    }
    if (isOther) {
      cachedJournal = journal;
      cachedSelection = selection;
    }
  }

  /// Whether new journal entries concern the selected message. The message's history is reread only
  /// after such entries, because rereading on every UI frame is too slow.
  private static boolean hasNewEvents(ShownMoment showing, Selection.Frame frame) {
    var key = frame.key().original();
    return showing.fresh().stream()
        .anyMatch(entry ->
            switch (entry.event()) {
              case JournalEvent.FrameSent sent -> sent.frame().equals(key);
              case JournalEvent.FrameDelivered end -> end.frame().original().equals(key);
              case JournalEvent.FrameLost end -> end.frame().original().equals(key);
              case JournalEvent.ClusterEvent _,
                  JournalEvent.NodeEvent _,
                  JournalEvent.OperationEvent _,
                  JournalEvent.FrameEvent _,
                  JournalEvent.LinkEvent _,
                  JournalEvent.GossipEvent _,
                  JournalEvent.DiscoveryEvent _ ->
                  false;
            });
  }

  private Inspection inspect(InspectionContext context, Selection selection) {
    return switch (selection) {
      case Selection.None _ -> SummaryInspection.of(context);
      case Selection.Node(var name) ->
          context
              .snapshot()
              .node(name)
              .map(node -> node(context, node))
              .orElseGet(() -> SummaryInspection.of(context));
      case Selection.Direction(var link) -> LinkInspection.of(context, link);
      case Selection.Frame frame -> MessageInspection.of(context, frame, story);
      case Selection.Event(var position) ->
          EventInspection.of(context, position, ZoneId.systemDefault());
    };
  }

  private Inspection node(InspectionContext context, NodeSnapshot node) {
    var known = history == null ? new NodeHistory(node.name(), null, null) : history;
    return NodeInspection.of(context, node, known, compared);
  }

  private Inspection withOverlays(Inspection base, InspectionContext context) {
    var light = selectionState.highlightProperty().get();
    var sections = new ArrayList<Section>();
    comparison
        .snapshot()
        .map(beside ->
            ComparisonSection.of(
                context.snapshot(), beside, comparison.mainTitle(), comparison.otherTitle()))
        .ifPresent(sections::add);
    if (light instanceof SelectionState.Highlight.Trace(var rumour)) {
      sections.add(RumourSection.of(rumour, context));
    }
    sections.addAll(base.sections());
    var actions = new ArrayList<>(base.actions());
    if (!(light instanceof SelectionState.Highlight.None)) {
      actions.add(Action.of(TEXTS.get("do.lights_off"), new Action.Command.ClearHighlight()));
    }
    return new Inspection(
        base.title(), base.subtitle(), base.state(), base.tone(), sections, actions);
  }
}
