package hearsay.ui.model;

import hearsay.base.text.Texts;
import hearsay.cluster.Cluster;
import hearsay.cluster.Engine;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.NodeNames;
import hearsay.journal.landing.LandingFinder;
import hearsay.journal.landing.Landings;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.run.RunController;
import hearsay.run.RunListener.Succession;
import hearsay.run.Scene;
import hearsay.run.Script;
import hearsay.ui.model.command.Amnesia;
import hearsay.ui.model.command.CommandGate;
import hearsay.ui.model.command.History;
import hearsay.ui.model.command.LinkCommands;
import hearsay.ui.model.command.NodeCommands;
import hearsay.ui.model.command.OperationCommands;
import hearsay.ui.model.command.PaceControl;
import hearsay.ui.model.command.PartitionOffers;
import hearsay.ui.model.editor.SetupChanges;
import hearsay.ui.model.editor.StoryEditor;
import hearsay.ui.model.editor.StoryFiles;
import hearsay.ui.model.editor.WarningNotice;
import hearsay.ui.model.gossip.GossipViewModel;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.lesson.CourseContents;
import hearsay.ui.model.lesson.LessonComparison;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.ProgressFiles;
import hearsay.ui.model.lesson.ShownPage;
import hearsay.ui.model.lesson.Study;
import hearsay.ui.model.lesson.TeacherNotes;
import hearsay.ui.model.lesson.TopicScenes;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.message.Notices;
import hearsay.ui.model.mode.ModeSwitch;
import hearsay.ui.model.narration.Badge;
import hearsay.ui.model.narration.ExternalReports;
import hearsay.ui.model.narration.FirstHints;
import hearsay.ui.model.narration.SpokenEvents;
import hearsay.ui.model.narration.StatusFollower;
import hearsay.ui.model.narration.VerdictViewModel;
import hearsay.ui.model.narration.claim.Audience;
import hearsay.ui.model.narration.claim.ClaimKind;
import hearsay.ui.model.narration.clock.ShownDiagram;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.presentation.Presentation;
import hearsay.ui.model.presentation.ShownPresentation;
import hearsay.ui.model.pulse.Approach;
import hearsay.ui.model.pulse.ArrivalPacer;
import hearsay.ui.model.pulse.JournalReader;
import hearsay.ui.model.pulse.MessageFilter;
import hearsay.ui.model.pulse.PulseListeners;
import hearsay.ui.model.pulse.PulseRate;
import hearsay.ui.model.pulse.ShownMessages;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.race.Races;
import hearsay.ui.model.recording.Recordings;
import hearsay.ui.model.recording.ShownRecording;
import hearsay.ui.model.rule.RuleFiles;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.selection.SelectionState;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.GraphViewport;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.PaneChoice;
import hearsay.ui.model.settings.StageView;
import hearsay.ui.model.settings.UserActivity;
import hearsay.ui.model.setup.ClusterChoice;
import hearsay.ui.model.setup.DiscoveryControl;
import hearsay.ui.model.setup.EngineChoice;
import hearsay.ui.model.setup.ShownSetup;
import hearsay.ui.model.steps.AfterLastStep;
import hearsay.ui.model.steps.DeliveryMode;
import hearsay.ui.model.steps.Picks;
import hearsay.ui.model.steps.Steps;
import hearsay.ui.model.steps.StoryPlayer;
import hearsay.ui.model.work.StudentWork;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.value.ObservableValue;
import javafx.collections.FXCollections;
import javafx.collections.ObservableMap;
import org.jspecify.annotations.Nullable;

/// The window's root view model, which creates the other view models and updates them from the
/// journal once per frame. Application thread only; does not need the JavaFX toolkit.
public final class LabViewModel implements AutoCloseable {
  private static final Texts TEXTS = Texts.of(LabViewModel.class);

  private final RunController run;
  private final JournalReader reader;

  /// The cluster that the other side of a comparison shows; null in the main view.
  private final @Nullable Engine otherSide;

  private final Timeline timeline;
  private final CommandGate gate;
  private final SelectionState selection;
  private final Appearance appearance;
  private final UserActivity activity;
  private final StudentWork work = new StudentWork();
  private final ProgressFiles progressFiles;
  private final WorkAlerts workAlerts;
  private final PaneChoice panes;
  private final InspectorOpener inspector;
  private final Recordings recordings;
  private final Captions captions = new Captions();
  private final Notices notices = new Notices();
  private final Announcer announcer = new Announcer();
  private final ModeSwitch modes;
  private final ShownPresentation presentation = new ShownPresentation();
  private final TeacherNotes notes;
  private final PartitionOffers partitions;
  private final LinkCommands links;
  private final NodeCommands nodes;
  private final OperationCommands operations;
  private final PaceControl pace;
  private final ClusterChoice choice;
  private final EngineChoice engine;
  private final DiscoveryControl discovery;
  private final Amnesia amnesia;
  private final ComparisonViewModel comparison;
  private final GossipViewModel gossip;
  private final Races races;
  private final StartChoice start;
  private final DeliveryMode delivery;
  private final StoryPlayer storyPlayer;
  private final StoryEditor editor;
  private final Renames renames;
  private final Picks picks;
  private final Steps steps;
  private final RuleFiles rules;
  private final Lessons lessons;
  private final Study study;

  private final ExternalReports externalReports = new ExternalReports(captions);
  private final VerdictViewModel verdict = new VerdictViewModel();
  private final StatusFollower status;
  private final ShownDiagram diagram;
  private final FirstHints hints;

  /// Null on the other side of a comparison, which shows the main side's presentation.
  private final @Nullable PresentationUpdater updater;

  private final ObservableMap<String, double[]> positions = FXCollections.observableHashMap();
  private final ReadOnlyObjectWrapper<ClusterSnapshot> snapshot;
  private final ReadOnlyObjectWrapper<ShownSetup> setup;
  private final PulseListeners pulses = new PulseListeners();
  private final MessageFilter messages;
  private final LandingFinder landingFinder = new LandingFinder();
  private final LandingFinder spokenLandings = new LandingFinder();
  private Landings landings = Landings.NONE;
  private final ArrivalPacer arrivals = new ArrivalPacer();
  private final PulseRate rate;
  private final CaptionActions captionActions;

  private boolean isMerging;
  private long frameNanos;
  private boolean hasGraph;

  /// Creates a view model for a running cluster, and becomes responsible for closing that cluster.
  public LabViewModel(Engine cluster, LabSettings settings) {
    this(new RunController(cluster), null, /* isBeside= */ false, settings);
  }

  /// Creates a view model with no running cluster. A cluster started later uses `defaults`.
  public LabViewModel(ClusterSettings defaults, LabSettings settings) {
    this(new RunController(defaults), null, /* isBeside= */ false, settings);
  }

  /// Creates the view model of a comparison's other side. Its commands go to the same controller.
  static LabViewModel ofOtherSide(RunController run, History main, boolean isFresh) {
    var model =
        new LabViewModel(run, run.engines().getLast(), /* isBeside= */ true, LabSettings.DEFAULT);
    model.gate.setOtherSide();
    model.gate.follow(main);
    model.startReading(isFresh);
    return model;
  }

  /// Creates the view model of a recording beside the main view, or in an export. The caller sets
  /// its [#presentation].
  public static LabViewModel ofRecordingBeside(ClusterSettings defaults) {
    return new LabViewModel(
        new RunController(defaults), null, /* isBeside= */ true, LabSettings.DEFAULT);
  }

  private LabViewModel(
      RunController run, @Nullable Engine otherSide, boolean isBeside, LabSettings settings) {
    this.otherSide = otherSide;
    this.run = run;
    var scheduler = run.settings().host().scheduler();
    reader = new JournalReader(scheduler);
    timeline = createTimeline();
    gate = new CommandGate(run, captions, () -> presentation.get().controls());
    modes = new ModeSwitch(run, gate.confirmation(), new WindowFeatures(this));
    timeline.runProperty().subscribe((_, _) -> modes.followPlace());
    selection = new SelectionState(timeline::journal, presentation.hiding(Concealed.CONCLUSIONS));
    status = new StatusFollower(timeline::journal);
    messages = new MessageFilter(timeline::journal);
    rate = new PulseRate(messages, System.nanoTime());
    appearance = new Appearance(settings);
    activity = new UserActivity(settings.activity());
    hints = new FirstHints(activity.followedHints());
    panes = new PaneChoice(settings, appearance.levelProperty());
    links = new LinkCommands(gate, captions, () -> partitions().leftToRight());
    nodes = new NodeCommands(gate, captions, notices, () -> choice().askForLog(true));
    operations = new OperationCommands(gate, captions);
    pace = new PaceControl(gate, captions, run.settings().hopNanos(), timeline.speedProperty());
    var prompt = gate.confirmation();
    var tree = selection.treeShownProperty();
    comparison =
        new ComparisonViewModel(run, timeline, presentation, appearance, tree, positions, prompt);
    var savedRule = settings.start().cluster().rule();
    choice = new ClusterChoice(run, comparison, gate, captions, notices, pace, savedRule);
    gossip = new GossipViewModel(panes, comparison, presentation, links, scheduler);
    races = new Races(run, comparison, presentation, choice, operations, captions);
    delivery = new DeliveryMode(run, gate, captions);
    storyPlayer = new StoryPlayer(run, modes, presentation, timeline, choice, notices, captions);
    rules = new RuleFiles(run, modes, choice, storyPlayer, captions, notices);
    setup = new ReadOnlyObjectWrapper<>(ShownSetup.of(choice));
    engine = new EngineChoice(run, otherSide, notices);
    discovery = new DiscoveryControl(gate, captions, notices);
    amnesia = new Amnesia(gate, captions);
    var shown = new ShownRecording(timeline, appearance, positions, selection.rowOrderProperty());
    recordings =
        new Recordings(
            timeline, run, modes, prompt, comparison, shown, captions, notices, activity);
    snapshot = new ReadOnlyObjectWrapper<>(timeline.journal().latest());
    partitions = new PartitionOffers(snapshot::get, run.settings().seed());
    captionActions = new CaptionActions(nodes, discovery, positions, timeline);
    notes = new TeacherNotes(settings.notes());
    var whatIf = new LessonComparison(timeline, recordings, comparison, run::submit);
    var presenting = appearance.presenting();
    var scenes = new TopicScenes(run, modes, presenting, work, this::frameNanos, run()::watch);
    picks = new Picks(run, presentation, presenting);
    var contents = new CourseContents(activity, work, notices);
    lessons = new Lessons(run, modes, choice, whatIf, captions, notices, contents, work);
    study = new Study(lessons, scenes, work, modes, prompt);
    progressFiles = new ProgressFiles(work, lessons.handIn(), study, recordings, captions, notices);
    workAlerts = new WorkAlerts(progressFiles, modes, notices);
    diagram = new ShownDiagram(timeline, appearance, panes, presentation, lessons.boxes());
    editor = new StoryEditor(run, storyPlayer, modes, presentation, prompt, captions);
    renames = new Renames(run, presentation, snapshot::get, connectEditor());
    var afterLast = new AfterLastStep(timeline, gate, pace, storyPlayer, captions);
    steps =
        new Steps(run, modes, presentation, afterLast, lessons, study, picks, editor.revisions());
    var current = new CurrentSetup(appearance, choice);
    var presets = new Presets(current, panes, lessons, modes, captions, notices);
    pulses.addStill(_ -> presets.onFrame());
    start = new StartChoice(settings.start(), current, presets, captions, this::resetWindow);
    var compared = comparison.shownProperty().map(LabViewModel::selection);
    inspector = new InspectorOpener(panes, appearance, presentation, selection, compared);
    displayRun();
    updater = isBeside ? null : createUpdater();
    connectParts();
  }

  private void connectParts() {
    followLessons();
    announceChanges();
  }

  private Timeline createTimeline() {
    return otherSide == null
        ? new Timeline(run.script(), run::submitStep, captions)
        : new Timeline(
            new Script(run.script().live().counterpart().orElseThrow()), Runnable::run, captions);
  }

  private PresentationUpdater createUpdater() {
    return new PresentationUpdater(modes, lessons, timeline, presentation, panes, appearance);
  }

  private void displayRun() {
    if (otherSide == null) {
      var display = new RunDisplay(this, run);
      run.setListener(display);
      gate.follow(display);
    }
  }

  private void followLessons() {
    status.setOnStatus((input, now) ->
        hints.accept(
            input,
            now,
            updater != null
                && !storyPlayer.ownsRun()
                && (lessons.isPlaying() || !lessons.isOpen())));
    lessons.viewProperty().subscribe(this::followLesson);
    new PracticePlayback(modes, study.practice(), timeline, selection, captions);
  }

  private SetupChanges connectEditor() {
    var warnings = new WarningNotice(notices, editor, appearance.projectorProperty());
    var changes =
        new SetupChanges(run, storyPlayer, editor, warnings, captions, appearance.presenting());
    storyPlayer.setOnOpened(warnings::onOpened);
    choice.setAuthor(changes);
    return changes;
  }

  private void announceChanges() {
    announceScenes();
    work.setListener(workAlerts);
    notices.setOnAdded(announcer::announce);
    appearance.languageProperty().subscribe((_, _) -> captions.clear());
    var lesson = lessons.viewProperty();
    lesson
        .map(lessons::score)
        .subscribe((_, score) -> score.ifPresent(it -> announcer.announce(it, study)));
    lesson.subscribe((before, now) -> announcer.follow(before, now, Lessons.language()));
    lessons.mistakeProperty().subscribe((_, now) -> announcer.announce(now));
    study.practice().failureProperty().subscribe((_, now) -> announcer.announce(now));
    study.practice().attemptProperty().subscribe((_, now) -> announcer.announce(now));
    study.practice().markingProperty().subscribe((_, now) -> announcer.announce(now));
    rules.statusProperty().subscribe((before, now) -> announcer.follow(before, now));
  }

  private void announceScenes() {
    picks
        .shownProperty()
        .subscribe(
            (before, now) -> before.ifPresent(a -> now.ifPresent(b -> announcer.follow(a, b))));
    steps.setOnUnanswered(
        () -> picks.shownProperty().get().ifPresent(it -> announcer.announce(it.prompt())));
    study
        .scenes()
        .watchingProperty()
        .map(it -> it.filter(now -> now.forward() == TopicScenes.Forward.CONTINUE).isPresent())
        .subscribe(isOver -> {
          if (isOver) {
            announcer.announce(Study.continueText() + ". " + study.describeNext());
          }
        });
  }

  private void resetWindow() {
    resetView();
    appearance.reset();
  }

  /// Restores the view and the layout of the first screen.
  void resetView() {
    appearance.levelPreference().choose(DetailLevel.LECTURE);
    appearance.stagePreference().choose(StageView.GRAPH);
    appearance.allMessagesPreference().choose(false);
    panes.reset();
    gossip.endSeries();
    races.forgetWins();
    positions.clear();
  }

  /// Enters kiosk mode with the current setup.
  public Kiosk startKiosk() {
    start.stopSaving(); // visitors must not change the owner's settings
    work.stopSaving();
    // At this level a touch cuts a link, as the greeting promises.
    appearance.levelPreference().choose(DetailLevel.LECTURE);
    var cluster = new CurrentSetup(appearance, choice).nodes();
    Consumer<String> startFresh =
        greeting -> {
          positions.clear();
          verdict.whyShownProperty().set(false);
          choice.start(
              Scene.Kind.USER,
              cluster.withSeed(choice.setup().seed()),
              () -> captions.showText(greeting));
        };
    var kiosk = new Kiosk(operations, links, partitions, captions, this::isBusy, startFresh);
    pulses.add(kiosk::onFrame);
    return kiosk;
  }

  private void followLesson(Lessons.View view) {
    var page = new ShownPage(view);

    partitions.setLessonHalves(page.halves());
    if (view instanceof Lessons.View.Starting) {
      appearance.viewportProperty().set(GraphViewport.ALL);
      gossip.endSeries();
    }
  }

  public ReadOnlyObjectProperty<ClusterSnapshot> snapshotProperty() {
    return snapshot.getReadOnlyProperty();
  }

  public ReadOnlyObjectProperty<ShownSetup> setupProperty() {
    return setup.getReadOnlyProperty();
  }

  /// Positions of the nodes that the user has moved, as fractions (0 to 1) of the graph area.
  public ObservableMap<String, double[]> positions() {
    return positions;
  }

  public void onNodeMoved(String node) {
    captions.offer(TEXTS.phrase("moved", NodeNames.printable(node)), new Caption.Arrange());
  }

  /// Whether a command is still running or its result has not been shown yet.
  public boolean isBusy() {
    return run.isBusy()
        || rules.isLoading()
        || work.isSaving()
        || study.practice().isLoading()
        || study.scenes().isPausing()
        || arrivals.isHolding();
  }

  public Renames renames() {
    return renames;
  }

  public Appearance appearance() {
    return appearance;
  }

  public UserActivity activity() {
    return activity;
  }

  public StudentWork work() {
    return work;
  }

  public ProgressFiles progressFiles() {
    return progressFiles;
  }

  public WorkAlerts workAlerts() {
    return workAlerts;
  }

  public Timeline timeline() {
    return timeline;
  }

  public SelectionState selection() {
    return selection;
  }

  public CommandGate gate() {
    return gate;
  }

  public PaneChoice panes() {
    return panes;
  }

  public InspectorOpener inspector() {
    return inspector;
  }

  public Recordings recordings() {
    return recordings;
  }

  public Captions captions() {
    return captions;
  }

  public Notices notices() {
    return notices;
  }

  public Announcer announcer() {
    return announcer;
  }

  public PaceControl pace() {
    return pace;
  }

  public LinkCommands links() {
    return links;
  }

  public PartitionOffers partitions() {
    return partitions;
  }

  public NodeCommands nodes() {
    return nodes;
  }

  public OperationCommands operations() {
    return operations;
  }

  public ClusterChoice choice() {
    return choice;
  }

  public EngineChoice engine() {
    return engine;
  }

  public RuleFiles rules() {
    return rules;
  }

  public DeliveryMode delivery() {
    return delivery;
  }

  public GossipViewModel gossip() {
    return gossip;
  }

  public Races races() {
    return races;
  }

  public Picks picks() {
    return picks;
  }

  public Steps steps() {
    return steps;
  }

  public StoryPlayer storyPlayer() {
    return storyPlayer;
  }

  public StoryEditor editor() {
    return editor;
  }

  public StoryFiles storyFiles() {
    return new StoryFiles(
        run, storyPlayer, editor, recordings, gate.confirmation(), captions, notices);
  }

  public Lessons lessons() {
    return lessons;
  }

  public Study study() {
    return study;
  }

  public TeacherNotes notes() {
    return notes;
  }

  public StartChoice start() {
    return start;
  }

  public DiscoveryControl discovery() {
    return discovery;
  }

  public Amnesia amnesia() {
    return amnesia;
  }

  public ComparisonViewModel comparison() {
    return comparison;
  }

  public ModeSwitch modes() {
    return modes;
  }

  public ShownPresentation presentation() {
    return presentation;
  }

  public VerdictViewModel verdict() {
    return verdict;
  }

  /// The request to show at each node, by node name.
  public ObservableValue<Map<String, Badge>> badges() {
    return verdict.badgesProperty();
  }

  public FirstHints hints() {
    return hints;
  }

  /// Whether to show the [#hints]. They need the whole graph, since a drag pans a zoomed one, and
  /// the whole toolbar. They are not meant for a class or beside a lesson.
  public boolean wantsHints() {
    return appearance.stageProperty().get().hasGraph()
        && appearance.viewportProperty().get().showsAll()
        && appearance.hiddenProperty().get().isEmpty()
        && !appearance.projectorProperty().get()
        && lessons.viewProperty().get() instanceof Lessons.View.Closed
        && !verdict.comparedProperty().get();
  }

  public StatusFollower status() {
    return status;
  }

  public ShownDiagram diagram() {
    return diagram;
  }

  public MomentLinks momentLinks() {
    return new MomentLinks(timeline, selection, recordings, captions, notices);
  }

  public RunCommands run() {
    return new RunCommands(this);
  }

  public CaptionActions captionActions() {
    return captionActions;
  }

  /// Returns the in-process cluster, which must be running. Used by the guided tour and by tests.
  public Cluster cluster() {
    return shownCluster().orElseThrow().asCluster();
  }

  private Optional<Engine> shownCluster() {
    return otherSide == null ? run.engines().stream().findFirst() : Optional.of(otherSide);
  }

  /// Which of the messages that change nothing are drawn in the current frame.
  public ShownMessages shownMessages() {
    return messages.shown();
  }

  /// The messages that land in the current frame.
  public Landings landings() {
    return landings;
  }

  /// Called by the graph, which shows waiting messages on their way into their receivers. From then
  /// on, the views show such an arrival only once the message is there.
  public Supplier<Approach> animateArrivals() {
    hasGraph = true;
    return arrivals::approach;
  }

  public PulseListeners pulses() {
    return pulses;
  }

  /// Returns the delay until the next frame; 0 means the screen's next refresh.
  public int pauseMillis(long realNanos) {
    return Math.min(rate.pauseMillis(realNanos), comparison.pauseMillis(realNanos));
  }

  /// Whether a frame drawn now could differ from the previous one.
  public boolean isPulseDue(long realNanos) {
    return isBusy()
        || lessons.isPlaying()
        || work.hasJob()
        || rules.hasNews()
        || gossip.isWaiting()
        || editor.text().warnings().isWaiting()
        || comparison.shownProperty().get() != null
        || !recordings.progressProperty().get().isEmpty()
        || rate.isDue(realNanos, reader.unread(timeline.liveRun().journal(), PulseRate.MAX_UNREAD));
  }

  /// Raises the frame rate for a motion that only a view knows of.
  public void onMotion() {
    rate.markActive(frameNanos);
  }

  /// Records user input, which raises the frame rate.
  public void onInput(long realNanos) {
    rate.markInput(realNanos);
  }

  /// Updates all view models for one frame, in this required order:
  ///
  /// 1. Collect finished background work, which may replace the cluster or open a recording, so
  ///    that the later steps all see the same journal.
  /// 2. Read the running cluster's journal once, so that all view models see the same entries.
  /// 3. Update the view models that follow the running cluster even while history is shown,
  ///    including the lesson, which decides what step 6 hides.
  /// 4. Let the timeline choose the moment to show: live, past or recorded. The mode and that place
  ///    decide what speech and the later steps hide.
  /// 5. Open or close `CommandGate`, and follow the state from which a step would start.
  /// 6. Update the view models that describe the displayed moment, which waits for a message that
  ///    is still on its way to its receiver.
  /// 7. Notify the views, now that their view models are up to date.
  /// 8. Update the comparison view, which follows the moment displayed in the main view, and then
  ///    the race, which reads both.
  /// 9. Choose the frame rate last, since any earlier step may have started work.
  ///
  /// @param realNanos the time of the frame, on the scale of [System#nanoTime]
  public void pulse(long realNanos) {
    frameNanos = realNanos;
    collectBackgroundWork();

    var reading = reader.read(timeline.liveRun().journal());
    updateLiveParts(reading, realNanos);
    var showing = timeline.onFrame(reading, clusterNanos(), wallNanos(), realNanos);
    followPress();
    announce(reading);
    gate.onFrame();
    var basis = gate.canAct() ? showing.snapshot() : reading.snapshot();
    choice.onFrame(basis);
    amnesia.onFrame(basis, reading.fresh());
    links.onFrame(showing);
    gossip.onFrame(timeline.script(), showing.snapshot());
    steps.onFrame(showing);
    editor.onFrame();
    editor.text().warnings().onFrame();
    notes.followStory(steps::storyPage);
    var scenes = steps.scenesProperty().get();
    notes.onFrame(realNanos, lessons.viewProperty().get(), scenes.scenes(), scenes.index());
    var paced = arrivals.onFrame(showing, areArrivalsAnimated(), realNanos);
    updateShownParts(paced);
    pulses.dispatch(paced);
    comparison.onFrame(showing, realNanos);
    if (updater != null) {
      races.onFrame(showing.snapshot());
    }
    var isActive = isBusy() || timeline.playingProperty().get();
    rate.onFrame(paced, isActive, appearance.stageProperty().get() == StageView.INSIDE, realNanos);
    rate.markPulsed(timeline.journal(), realNanos);
  }

  /// Shows a frame at the screen's refresh rate. If nothing has happened since a recent [#pulse],
  /// the views move on with the time, and the view models stay as they are.
  public void frame(long realNanos) {
    var shown = snapshot.get();
    if (rate.needsPulse(timeline.journal(), realNanos)
        || shown.position() != timeline.journal().end()
        || !timeline.isLive()
        || isBusy()
        || comparison.shownProperty().get() != null) {
      pulse(realNanos);
    } else {
      frameNanos = realNanos;
      var later =
          new ShownMoment(shown, shown, List.of(), false, true, clusterNanos(), wallNanos());
      pulses.animate(arrivals.onFrame(later, areArrivalsAnimated(), realNanos));
    }
  }

  private long clusterNanos() {
    return shownCluster().map(Engine::nowNanos).orElse(0L);
  }

  private long wallNanos() {
    return run.settings().host().scheduler().wallNanosAt(frameNanos);
  }

  /// The `realNanos` of the latest [#pulse] or [#frame].
  public long frameNanos() {
    return frameNanos;
  }

  private boolean areArrivalsAnimated() {
    return hasGraph
        && appearance.stageProperty().get().hasGraph()
        && !appearance.reducedMotionProperty().get();
  }

  private void collectBackgroundWork() {
    recordings.onFrame();
    if (otherSide == null) {
      run.poll();
    }
    engine.onFrame();
    rules.onFrame();
  }

  private void updateLiveParts(JournalReader.Reading reading, long realNanos) {
    notices.onFrame(realNanos);
    var now = reading.snapshot();
    for (var entry : reading.fresh()) {
      operations.onEvent(entry.event());
      notices.onEvent(entry.event());
    }

    if (!reading.fresh().isEmpty()) {
      externalReports.onFrame(now);
    }
    discovery.onFrame(now, reading.fresh());
    pace.onFrame(now);
    study.onFrame();
    lessons.onFrame(realNanos);
    captions.onFrame(realNanos);
  }

  private void followPress() {
    if (!run.isBusy()) {
      modes.followPlace();
    }
    if (updater != null) {
      updater.update();
      picks.onFrame();
      announcer.follow(presentation.get(), picks.shownProperty().get(), timeline.run().scene());
    }
    verdict.coveredProperty().set(presentation.get().words().isPresent());
  }

  private void announce(JournalReader.Reading reading) {
    var now = reading.snapshot();
    captions
        .takeUnspoken()
        .filter(it -> !(it.isRoutine() && verdict.coveredProperty().get()))
        .ifPresent(it -> announcer.announce(now.names().in(it::text)));
    // After Back, the running cluster is ahead of the story and may have a question's answer.
    boolean isAhead = presentation.get().press().isPresent() && !timeline.isLive();
    announcer.onFrame(
        isAhead || presentation.get().board().isAlone() ? List.of() : audible(reading),
        presentation.get(),
        diagram.isNarrated(now.nodes().size()),
        now.names());
  }

  /// Speech follows the running cluster, also while the views show another moment.
  private List<JournalEntry> audible(JournalReader.Reading reading) {
    var now = reading.snapshot();
    var journal = timeline.liveRun().journal();
    return SpokenEvents.withoutRoutine(
        reading.fresh(), () -> spokenLandings.at(journal, now, now.atNanos(), false));
  }

  private void updateShownParts(ShownMoment showing) {
    pace.shown(showing);
    selection.onFrame();
    snapshot.set(showing.snapshot());
    var shownSetup = showing.isLive() ? ShownSetup.of(choice) : ShownSetup.of(showing.snapshot());
    if (!shownSetup.equals(setup.get())) {
      setup.set(shownSetup);
    }
    selection.deselectIfAbsent(showing.snapshot());
    operations.onFrame(showing.snapshot());
    hideSolution();
    filterMessages(showing);
    var narrated = status.onFrame(showing, audience(showing), landings, diagram.latest(showing));
    // The result is that of the previous frame, and a question may have begun since.
    var result = races.resultProperty().get().filter(_ -> !presentation.hides(Concealed.STATUS));
    verdict.onFrame(result.map(narrated::replacedBy).orElse(narrated), showing, timeline.times());
    // The confirmation of a heal must not hide the merge that follows it.
    var wasMerging = isMerging;
    isMerging = narrated.lineTopic() == ClaimKind.MERGE_AFTER_HEAL && narrated.showsMerge();
    if (isMerging && !wasMerging && !captions.currentProperty().get().concernsClass()) {
      captions.withdrawOutdated();
    }
  }

  /// Updates [#shownMessages] and [#landings] for a moment. Each frame does so before the views are
  /// notified.
  public void filterMessages(ShownMoment showing) {
    var selected = selection.selectionProperty().get();
    var isInside = appearance.stageProperty().get() == StageView.INSIDE;
    var tellsRoutine = isInside && !presentation.hides(Concealed.TRAFFIC);
    landings =
        landingFinder.at(
            timeline.journal(), showing.snapshot(), showing.clusterNanos(), tellsRoutine);
    messages.setInside(isInside);
    messages.onFrame(
        showing, messageMode(), selected instanceof Selection.Frame frame ? frame.key() : null);
  }

  /// Whether routine messages move must not answer a question. A fault hunt needs them all.
  private MessageFilter.Mode messageMode() {
    if (appearance.allMessagesProperty().get() || presentation.hides(Concealed.SETUP)) {
      return MessageFilter.Mode.ALL;
    } else if (presentation.hides(Concealed.TRAFFIC)) {
      return MessageFilter.Mode.NONE;
    }
    return presentation.get().hidesDigests()
        ? MessageFilter.Mode.WITHOUT_DIGESTS
        : MessageFilter.Mode.CATCHING_UP;
  }

  private Audience audience(ShownMoment showing) {
    var shown = presentation.get();
    return new Audience(
        showing.isLive()
            && shown.lesson().isEmpty()
            && run.script().upcoming().isEmpty()
            && !shown.hasNext(),
        shown.concealed(),
        shown
            .lesson()
            .filter(_ -> updater != null)
            .flatMap(lesson -> lesson.harmIn(showing.snapshot()))
            .map(lessons::text),
        shownCluster().filter(Engine::hasTcpServers).isPresent(),
        appearance.stageProperty().get() == StageView.INSIDE);
  }

  private void hideSolution() {
    // The details list the rule and the link faults.
    if (presentation.hides(Concealed.SETUP)
        && appearance.levelProperty().get() != DetailLevel.LECTURE) {
      appearance.levelPreference().limitTo(List.of(DetailLevel.LECTURE), true);
      captions.showText(Presentation.placeholder("level.locked"));
    }
  }

  /// The entries that a journal starts with are not news if they repeat an earlier run.
  private void startReading(boolean isFresh) {
    if (!isFresh) {
      reader.skip(timeline.liveRun().journal());
    }
    reader.makeDue();
  }

  void onClusterReplaced(Succession succession) {
    var isContinued = succession == Succession.CONTINUED;
    startReading(succession == Succession.FRESH);
    operations.clear(isContinued);
    notices.clear();
    status.clusterChanged();
    discovery.clear();
    timeline.clusterChanged();
    choice.clusterChanged(isContinued);
    selection.clusterChanged(isContinued);
    comparison.clusterChanged(
        new RunDisplay(this, run), operations, succession == Succession.FRESH);
    rules.clusterChanged();
    externalReports.clusterChanged();
    if (!isContinued) {
      verdict.whyShownProperty().set(false);
      pace.clusterChanged(run.settings().hopNanos());
      modes.onClusterStarted();
    }
  }

  /// Returns the settings to save for the next launch.
  public LabSettings settings() {
    return new LabSettings(
        start.chosenProperty().get(),
        appearance.looks(),
        panes.saved(),
        notes.placeProperty().get(),
        activity.toSettings());
  }

  @Override
  public void close() {
    work.close();
    lessons.votes().stop();
    rules.close();
    run.close();
    recordings.abandonWork();
  }
}
