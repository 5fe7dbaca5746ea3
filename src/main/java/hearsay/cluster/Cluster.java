package hearsay.cluster;

import hearsay.base.concurrent.Scheduler;
import hearsay.cluster.clock.ClusterClock;
import hearsay.cluster.clock.Pace;
import hearsay.cluster.link.LinkControl;
import hearsay.cluster.link.LinkEditor;
import hearsay.cluster.member.DemoNodes;
import hearsay.cluster.member.Discovery;
import hearsay.cluster.member.Member;
import hearsay.cluster.member.Members;
import hearsay.cluster.member.NodeRecovery;
import hearsay.cluster.member.ResumePoint;
import hearsay.cluster.member.Startups;
import hearsay.cluster.observe.FrameMatcher;
import hearsay.cluster.observe.RequestJournaler;
import hearsay.cluster.settings.Capabilities;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.CommandLock;
import hearsay.cluster.settings.CommandRefusal;
import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.Event;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.RecoveredState;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.rule.RuleFault;
import hearsay.engine.runtime.Outcome;
import hearsay.journal.Journal;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.steps.StepLog;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/// A cluster of real TCP nodes in this process, named n1, n2 and so on. Cluster commands follow the
/// contract of [Engine] and run one at a time. A command may block on disks or sockets, so
/// `RunController` runs the window's commands off the JavaFX thread.
public final class Cluster implements Engine {
  /// Above this many nodes, only a sample of the discovery heartbeats is journalled.
  private static final int LARGE_CLUSTER_NODES = 100;

  /// How long after it fills up the journal is compacted, in real time.
  private static final long COMPACTION_DELAY_NANOS = 50_000_000;

  private final ClusterSettings settings;
  private final Scheduler scheduler;
  private final ClusterClock clock;
  private final Journal journal;
  private final FrameMatcher matcher;
  private final Members members;
  private final LinkControl links;
  private final LinkEditor linkEditor;
  private final Discovery discovery;
  private final MembershipChanges membership;
  private final Admission admission;
  private final TimeControl time;
  private final NodeClocks clocks;
  private final OperationDispatcher operations;
  private final RequestJournaler requests;
  private final QuorumClient client;
  private final DemoNodes demoNodes;
  private final Retirement retirement;

  private final CommandLock commands;
  private final ManualDelivery manual;
  private final DeliverySwitch toggle;
  private final RoundDriver rounds;
  private final Housekeeping housekeeping;

  /// Creates a cluster without nodes. `journals` makes its journal.
  private Cluster(ClusterSettings settings, Function<Journal.Context, Journal> journals)
      throws IOException {
    var empty = emptyState(settings);
    this.settings = settings;
    this.scheduler = settings.host().scheduler();
    this.clock =
        new ClusterClock(new Pace(settings.hopNanos()), scheduler, settings.host()::afterBacklog);
    this.journal =
        journals.apply(
            new Journal.Context(clock::nowNanos, scheduler::wallMillis, compactor(scheduler)));
    this.matcher = new FrameMatcher(journal, scheduler::nanoTime);
    this.members = new Members(settings, empty, clock, journal, matcher);
    var waits = new NodeWaits(settings.rule(), clock, members);
    this.links = new LinkControl(members, journal);
    this.commands = new CommandLock(clock::recheckStopCondition);
    this.linkEditor = new LinkEditor(commands, links);
    this.requests = new RequestJournaler(journal);
    this.client = new QuorumClient(members, clock, requests);
    this.time =
        new TimeControl(
            commands,
            clock,
            journal,
            waits,
            new StepCondition(clock, members, waits, matcher, requests, journal),
            links::passable,
            this::isJoining);
    this.clocks = new NodeClocks(journal);
    this.operations = new OperationDispatcher(waits, clocks, journal, client);
    this.demoNodes = new DemoNodes(settings.listenConfig().identity());
    this.discovery =
        new Discovery(
            settings, journal, members.externalNodes(), () -> members.size() > LARGE_CLUSTER_NODES);
    this.membership =
        new MembershipChanges(settings, journal, members, links, linkEditor, discovery);
    this.retirement = new Retirement(waits, links, discovery);
    this.rounds = new RoundDriver(waits, links, journal);
    this.admission = new Admission(settings, waits, commands, discovery, membership, rounds);
    this.toggle = new DeliverySwitch(members, waits, links, matcher, journal);
    this.manual = new ManualDelivery(this, commands, waits, toggle, links, operations, clocks);
    this.housekeeping = new Housekeeping(scheduler, this::runMaintenance);
  }

  /// Compacts the journal in the background, so that the thread that appends events is not delayed.
  private static Executor compactor(Scheduler scheduler) {
    return task ->
        scheduler.at(scheduler.nanoTime() + COMPACTION_DELAY_NANOS, () -> scheduler.spawn(task));
  }

  /// Asks the rule once, so that no later command waits for a custom rule or fails with it.
  private static ReplicaState emptyState(ClusterSettings settings) throws IOException {
    try {
      return RecoveredState.empty(settings.rule(), settings.custom());
    } catch (RuleFault fault) {
      throw new IOException(fault.getLocalizedMessage(), fault);
    }
  }

  /// Starts and links the nodes. Discovery starts in the background.
  ///
  /// @throws IOException if a port or write-ahead log cannot be opened, or a custom rule fails
  public static Cluster start(ClusterSettings settings) throws IOException {
    var code = settings.custom();
    var cluster =
        new Cluster(
            code == null ? settings : settings.withRule(code.forNewCluster()), Journal::new);
    return cluster.initialize(cluster::begin);
  }

  private boolean begin() throws IOException {
    membership.start();
    setConsistency(settings.consistency());
    if (settings.gossipMode().hasRounds()) {
      journal.append(
          new JournalEvent.GossipChanged(
              settings.gossipMode(), settings.isManual(), settings.seed()));
    } else if (settings.isManual()) {
      journal.append(new JournalEvent.DeliveryChanged(true));
    }
    return false;
  }

  /// Continues a run on new nodes, from the moment before `position`. The new journal has the same
  /// events at the same positions up to there, and then [JournalEvent.Continued].
  ///
  /// Everything stays as it was, including replica IDs, open requests, a round in progress, and the
  /// messages that wait or move. Time goes on without a gap, so a moving message has the rest of
  /// its delay. External nodes must join again, and keep the faults of their links.
  ///
  /// @param past the journal of a running or closed cluster, or a recording. It is not changed.
  /// @param position clamped to the entries that `past` retains
  /// @param base supplies only the message delay, gossip settings, seed, discovery, listen address
  ///   and the code of a custom rule
  /// @throws IllegalArgumentException if a recorded state is invalid, or if there is an [#obstacle]
  ///   other than external nodes in a cluster's own journal
  /// @throws IOException if a port or write-ahead log cannot be opened, or a custom rule fails
  public static Cluster resume(Journal past, long position, ClusterSettings base)
      throws IOException {
    var moment = past.snapshotAt(position);
    var step = firstEntryOfStep(past, moment.position());
    long atNanos = step.map(JournalEntry::atNanos).orElse(moment.atNanos());
    long ageMillis =
        step.flatMap(
                it -> past.find(it.position() - 1).map(last -> it.wallMillis() - last.wallMillis()))
            .orElse(0L);
    var cluster =
        new Cluster(
            ResumePoint.settings(moment, base, !past.isRecorded()),
            context -> past.continuedAt(moment, ageMillis, context));
    return cluster.initialize(() -> cluster.takeOver(moment.position(), atNanos));
  }

  /// Returns the entry at `position` if a step begins there. The run then goes on from that entry's
  /// time, which is the time that *Back* shows, and otherwise from that of the entry before.
  private static Optional<JournalEntry> firstEntryOfStep(Journal past, long position) {
    return StepLog.of(past).stream().anyMatch(step -> step.begin() == position)
        ? past.find(position)
        : Optional.empty();
  }

  /// Returns why the user cannot act at a moment, in the current language, or empty if [#resume]
  /// can continue from it. It never blocks and calls no custom rule.
  public static Optional<String> obstacle(ClusterSnapshot moment, ClusterSettings base) {
    return ResumePoint.obstacle(moment, base.custom(), /* allowsExternal= */ false);
  }

  private boolean takeOver(long position, long atNanos) throws IOException {
    if (journal.end() != position) { // the old cluster has evicted the moment meanwhile
      throw CommandRefusal.because("resume.evicted");
    }
    var point = ResumePoint.atEndOf(journal);
    var moment = point.snapshot();
    clock.pause();
    clock.advanceTo(atNanos);
    var prepared = membership.prepare(point);
    clocks.continueFrom(moment);
    operations.continueAfter(point.past().lastBatch());
    requests.continueAfter(point.past().lastRequest(), settings.consistency());
    membership.resume(point, prepared);
    boolean inheritsRequests = moment.trackedRequests() != null && settings.supportsQuorums();
    if (inheritsRequests) {
      membership.enableQuorums();
      client.inherit(journal, moment);
    } else {
      moment.requests().waiting().forEach(request -> requests.resume(request, null).timeOut());
    }
    members.all().forEach(Member::start);
    if (inheritsRequests) {
      manual.settleAll(); // an inherited request may end or send its next messages at once
    }
    rounds.start(point);
    if (!moment.isPaused()) {
      clock.resume(() -> {});
    }
    return point.isServerStopped();
  }

  private interface Start {
    /// Starts the nodes, and returns whether the discovery server must be stopped.
    boolean begin() throws IOException;
  }

  private Cluster initialize(Start start) throws IOException {
    boolean isServerStopped;
    try {
      isServerStopped = start.begin();
    } catch (IOException | RuntimeException failed) {
      close();
      throw failed;
    }
    members.externalNodes().onNewLink(housekeeping::wake);
    housekeeping.wake();
    admission.openInBackground(isServerStopped);
    return this;
  }

  @Override
  public Capabilities capabilities() {
    return Capabilities.BUILT_IN;
  }

  @Override
  public boolean hasTcpServers() {
    return settings.host().hasSockets();
  }

  @Override
  public Cluster asCluster() {
    return this;
  }

  @Override
  public Cluster startAnother(ClusterSettings next) throws IOException {
    return start(next);
  }

  @Override
  public Journal journal() {
    return journal;
  }

  public ClusterClock clock() {
    return clock;
  }

  @Override
  public long nowNanos() {
    return clock.nowNanos();
  }

  @Override
  public ClusterSettings settings() {
    return settings;
  }

  @Override
  public List<String> nodes() {
    return members.names();
  }

  /// Returns all directed links, including links to and from external nodes.
  @Override
  public Set<Link> links() {
    return links.links();
  }

  @Override
  public LinkFaults faults(Link link) {
    return links.faults(link);
  }

  @Override
  public LinkEditor linkEditor() {
    return linkEditor;
  }

  /// Returns the commands that deliver, hold, drop and duplicate single messages. While delivery is
  /// manual, updates and reads block until their messages are waiting.
  public ManualDelivery manual() {
    return manual;
  }

  /// Returns the driver of gossip in rounds. It knows only of changes that go through [StepRunner].
  public RoundDriver rounds() {
    return rounds;
  }

  void setGossip(GossipMode mode) {
    commands.run(() -> toggle.setGossip(mode, settings.seed()));
  }

  /// Whether the nodes are idle and every moving message has crossed its socket. It does not block.
  public boolean awaitsOnlyDelays() {
    return !admission.isArriving() && new Quiescence(members, journal).awaitsOnlyDelays();
  }

  /// Whether a step's requests to the discovery server, or their answers, are on their way. It does
  /// not block.
  public boolean isJoining() {
    return admission.isUnderWay();
  }

  /// Skips the rest of their delay, and waits until the newcomers have their links or are refused.
  public void finishJoining() {
    admission.finish();
  }

  public Startups startups() {
    return members.startups();
  }

  public TimeControl time() {
    return time;
  }

  @Override
  public CompletableFuture<Outcome> operate(String node, Operation operation, long clockMillis) {
    return manual.isOn()
        ? CompletableFuture.completedFuture(manual.operate(node, operation, clockMillis))
        : operations.operate(node, operation, clockMillis);
  }

  @Override
  public CompletableFuture<Map<String, Outcome>> operateConcurrently(
      Map<String, Operation> byNode, long clockMillis) {
    if (!manual.isOn()) {
      return operations.operateConcurrently(byNode, clockMillis);
    }
    byNode.forEach(operations::target);
    var outcomes = new LinkedHashMap<String, Outcome>();
    for (var node : NodeNames.sorted(byNode.keySet())) {
      outcomes.put(
          node, manual.operate(node, Objects.requireNonNull(byNode.get(node)), clockMillis));
    }
    return CompletableFuture.completedFuture(outcomes);
  }

  @Override
  public long nextClockMillis() {
    return settings.rule().type().isReplicatedWhole() ? clocks.nextMillis() : 0;
  }

  @Override
  public void setClockOffset(String node, long offsetMillis) {
    if (!settings.rule().type().hasClocks()) {
      throw CommandRefusal.because("refused.clocks");
    }
    if (!ClusterSettings.isClockOffset(offsetMillis)) {
      throw CommandRefusal.because("refused.offset");
    }
    commands.run(() -> clocks.setOffset(members.get(node).name(), offsetMillis));
  }

  @Override
  public Consistency consistency() {
    return requests.consistency();
  }

  @Override
  public void setConsistency(Consistency consistency) {
    if (!consistency.isEventual() && !settings.supportsQuorums()) {
      throw CommandRefusal.because("refused.quorums");
    }
    ClusterSettings.checkGossip(members.gossipMode(), settings.rule(), settings.bug(), consistency);
    commands.run(() -> {
      if (!consistency.isEventual()) {
        membership.enableQuorums();
      }
      requests.setConsistency(consistency);
    });
  }

  @Override
  public CompletableFuture<ClientRequest> read(String node) {
    if (!settings.rule().isStateBasedCounter()) {
      throw Feature.QUORUMS.refused();
    }
    var member = members.get(node);
    return manual.isOn() ? manual.read(node, () -> client.read(member)) : client.read(member);
  }

  /// Reads a node's state directly, bypassing the journal. A crashed node reports its last state.
  public ReplicaState state(String node) {
    return members.get(node).state();
  }

  public boolean isRunning(String node) {
    return members.get(node).isRunning();
  }

  public PeerAddress address(String node) {
    return members.get(node).address();
  }

  @Override
  public String addNode() throws IOException {
    return addNodes(1).getFirst();
  }

  /// Adds nodes. With a discovery server, it returns once that has given them their peers or has
  /// refused them.
  @Override
  public List<String> addNodes(int count) throws IOException {
    var names = admission.add(count, _ -> {});
    finishJoining();
    return names;
  }

  Admission admission() {
    return admission;
  }

  /// Starts an external node that joins through discovery and runs until the cluster closes.
  ///
  /// @throws IllegalArgumentException if this cluster does not use the versioned counter
  /// @throws IOException if there is no discovery server or the node cannot listen
  public void startExternalNode() throws IOException {
    Feature.EXTERNAL_NODES.require(settings.rule());
    if (settings.rule().type().hasHistory()) {
      throw CommandRefusal.because("refused.rule");
    }
    if (rounds.isOn()) {
      throw CommandRefusal.because("refused.gossip.external");
    }
    demoNodes.startNode(journal);
  }

  @Override
  public void removeNode(String node) {
    removeNodes(List.of(node));
  }

  @Override
  public void removeNodes(List<String> nodes) {
    commands.run(() -> membership.remove(nodes.stream().map(members::get).toList()));
  }

  /// Disconnects and removes an external node. The node may join again.
  public void removeExternalNode(String node) {
    commands.run(() -> links.removeExternal(node));
  }

  /// Stops a node abruptly and resets its sockets. Does nothing if the node has already crashed.
  @Override
  public void crash(String node) {
    commands.run(() -> membership.crash(members.get(node)));
  }

  /// Restarts a crashed node on its previous port. A node with a write-ahead log recovers its
  /// replica ID and state. A node without a log starts empty and gets a new replica ID, unless the
  /// amnesia bug is enabled ([#setAmnesia]).
  ///
  /// @throws IOException if the port or log is unavailable; the node stays crashed
  /// @throws IllegalStateException if the cluster is closed
  @Override
  public void restart(String node) throws IOException {
    admission.restart(node);
  }

  @Override
  public void erase(String node) {
    commands.run(() -> members.erase(members.get(node)));
  }

  public Topology topology() {
    return membership.topology();
  }

  /// Changes the topology of the running cluster. Links present in both topologies keep their
  /// faults, and new links that would bridge a partition are cut.
  ///
  /// @throws IllegalArgumentException if the topology would exceed the open-file limit
  public void setTopology(Topology next) {
    commands.run(() -> membership.setTopology(next));
  }

  /// Makes a running node log what it has heard from its peers, without the usual delay. It does
  /// nothing under the bug that delays the log, and gives up on a node that is stuck.
  void flushLog(String node) {
    if (settings.isLogged() && settings.bug() != InjectedBug.EARLY_ACK && isRunning(node)) {
      var _ = members.get(node).runner().flushLog();
    }
  }

  public void flushLogs() {
    nodes().forEach(this::flushLog);
  }

  /// Keeps the running nodes from writing what the bug `early-ack` has delayed, or lets them. A
  /// story holds these writes, so that its crash loses the same however long the presenter talks.
  public void holdLateLogs(boolean isHeld) {
    if (settings.bug() == InjectedBug.EARLY_ACK) {
      members.all().stream().filter(Member::isRunning).forEach(it -> it.runner().holdLog(isHeld));
    }
  }

  /// Starts an anti-entropy round on the node immediately.
  public void runRound(String node) {
    if (members.isManual()) {
      manual.runRound(node);
    } else {
      members.get(node).offer(new Event.RoundRequested());
    }
  }

  /// Sets whether a node that has no write-ahead log wrongly reuses its replica ID after a restart.
  public void setAmnesia(boolean isOn) {
    if (isOn && !settings.rule().isStateBasedCounter()) {
      throw Feature.INJECTED_BUGS.refused();
    }
    commands.run(() -> members.recovery().setAmnesia(isOn));
  }

  /// Waits until the discovery server, if there is one, has answered or refused every running node.
  public void awaitDiscovery() {
    admission.awaitRegistrations();
  }

  /// Stops the embedded discovery server if it is running. Nodes keep their current peers.
  ///
  /// @throws IllegalArgumentException if the rule allows no server, or the server is external
  public void stopDiscovery() {
    admission.stopServer();
  }

  /// Deregisters the nodes and stops the embedded discovery server. A replacement cluster can then
  /// use the server's port and will not discover the old nodes. A large cluster also freezes its
  /// clock and closes all connections; see [OpenFiles#mustCloseFirst].
  @Override
  public void retire() {
    var files = OpenFiles.needed(settings, members.size(), links());
    retire(OpenFiles.mustCloseFirst(files, OpenFiles.allowed()));
  }

  void retire(boolean closesConnections) {
    commands.run(() -> retirement.begin(closesConnections));
  }

  @Override
  public void reactivate() throws IOException {
    commands.change(() -> {
      retirement.undo();
      return true;
    });
  }

  /// Counts the sockets that this process has open for a directed link.
  public int openSockets(Link link) {
    return links.openSockets(link);
  }

  @Override
  public void close() {
    commands.close(() -> {
      housekeeping.close();
      demoNodes.close();
      discovery.close();
      clock.close();
      members.closeAll();
    });
  }

  private void runMaintenance() {
    matcher.settleAbandoned(scheduler.nanoTime());
    commands.runIfOpen(() -> {
      membership.cleanUpFailed();
      links.refreshExternal(System.nanoTime()); // external nodes always run in real time
    });
    admission.admitLate();
  }

  public NodeRecovery recovery() {
    return members.recovery();
  }

  public Member member(String node) {
    return members.get(node);
  }
}
