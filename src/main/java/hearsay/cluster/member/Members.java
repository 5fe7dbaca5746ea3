package hearsay.cluster.member;

import hearsay.base.concurrent.Scheduler;
import hearsay.cluster.clock.ClusterClock;
import hearsay.cluster.observe.ExternalNodes;
import hearsay.cluster.observe.FrameMatcher;
import hearsay.cluster.observe.NodeAddresses;
import hearsay.cluster.observe.NodeJournaler;
import hearsay.cluster.observe.WaitingMessages;
import hearsay.cluster.observe.WaitingMessages.Waiting;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.CommandRefusal;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.net.transport.FaultyTransport;
import hearsay.engine.net.transport.FrameId;
import hearsay.engine.net.transport.HeldFrame;
import hearsay.engine.net.transport.Interceptor;
import hearsay.engine.net.transport.Transport;
import hearsay.engine.node.Event;
import hearsay.engine.node.NodeSettings;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.runtime.NodeRunner;
import hearsay.journal.Journal;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.NodeSnapshot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/// Registry that adds, crashes, restarts and removes the local nodes. Reading the registry is
/// thread-safe, but changing it requires the `CommandLock`.
public final class Members {
  private final ClusterSettings cluster;
  private final ClusterClock clock;
  private final Journal journal;
  private final FrameMatcher matcher;
  private final SplittableRandom seeds;
  private final NodeRecovery recovery;
  private final NodeAddresses names = new NodeAddresses();
  private final ExternalNodes externalNodes;

  private final Set<Prepared> waiting = new LinkedHashSet<>();

  private final Map<String, Member> members = Collections.synchronizedMap(new LinkedHashMap<>());
  private final Set<String> newcomers = ConcurrentHashMap.newKeySet();
  private final WaitingMessages waitingMessages;
  private final Startups startups;
  private volatile boolean isManual;
  private volatile GossipMode gossipMode;
  private int lastNumber;

  public Members(
      ClusterSettings settings,
      ReplicaState empty,
      ClusterClock clock,
      Journal journal,
      FrameMatcher matcher) {
    this.cluster = settings;
    this.clock = clock;
    this.journal = journal;
    this.matcher = matcher;
    this.seeds = new SplittableRandom(settings.seed());
    this.recovery = new NodeRecovery(settings, empty, journal);
    this.externalNodes = new ExternalNodes(names, journal, settings.rule(), empty);
    this.startups = new Startups(clock);
    this.isManual = settings.hasManualDelivery();
    this.gossipMode = settings.gossipMode();
    this.waitingMessages =
        new WaitingMessages(
            names,
            matcher,
            clock::nowNanos,
            name -> find(name).filter(Member::isRunning).isPresent());
  }

  /// A node that has opened its port and recovered its state but is not running yet.
  public record Prepared(
      String name,
      NodeRecovery.InitialState initial,
      FaultyTransport transport,
      NodeJournaler journaler) {
    public PeerAddress address() {
      return transport.address();
    }

    void abandon() {
      transport.abort();
      initial.abandon();
    }
  }

  /// Returns the names of all nodes, including crashed ones, in the order they were added.
  public List<String> names() {
    synchronized (members) {
      return List.copyOf(members.keySet());
    }
  }

  /// Returns the [#names] of the nodes that have their peers. Only these may have links.
  public List<String> linkable() {
    return names().stream().filter(name -> !newcomers.contains(name)).toList();
  }

  /// Returns the nodes that wait for their peer list, including crashed ones, in order.
  public List<String> newcomers() {
    return NodeNames.sorted(List.copyOf(newcomers));
  }

  public void setNewcomer(String name, boolean isNewcomer) {
    if (isNewcomer) {
      newcomers.add(name);
    } else {
      newcomers.remove(name);
    }
  }

  public Collection<Member> all() {
    synchronized (members) {
      return new ArrayList<>(members.values());
    }
  }

  public String host() {
    return cluster.listenConfig().host();
  }

  public int size() {
    return members.size();
  }

  public Optional<Member> find(String name) {
    return Optional.ofNullable(members.get(name));
  }

  /// Returns the named node, or throws [IllegalArgumentException] if there is none.
  public Member get(String name) {
    return find(name).orElseThrow(() -> CommandRefusal.noNode(name));
  }

  public String nameOf(PeerAddress address) {
    return names.of(address);
  }

  public ExternalNodes externalNodes() {
    return externalNodes;
  }

  public WaitingMessages waitingMessages() {
    return waitingMessages;
  }

  public Startups startups() {
    return startups;
  }

  /// Returns the cluster time for which a restarted node replays its log before it is linked. It is
  /// 0 unless messages move by themselves and have a delay.
  public long replayNanos(Prepared node) {
    var log = node.initial().log();
    var pace = clock.pace();
    return log == null || isManual || gossipMode.hasRounds()
        ? 0
        : Math.round(pace.rate() * pace.replayNanos(log.recovery().records()));
  }

  /// Whether the others learn of this node from its own first message, and not from the cluster.
  public boolean speaksFirst(String node) {
    return !cluster.rule().type().hasHistory()
        && find(node).filter(it -> startups.isUnheard(it.address())).isPresent();
  }

  public boolean isManual() {
    return isManual;
  }

  /// Sets whether messages wait for the user, also on nodes that start later. The caller tells the
  /// running nodes.
  public void setManual(boolean manual) {
    isManual = manual;
    all().forEach(member -> member.transport().intercept(interceptor()));
  }

  public GossipMode gossipMode() {
    return gossipMode;
  }

  /// Sets the style of gossip, also for nodes that start later. The caller tells the running nodes.
  public void setGossipMode(GossipMode mode) {
    gossipMode = mode;
    all().forEach(member -> member.transport().intercept(interceptor()));
  }

  private Interceptor interceptor() {
    if (isManual) {
      return waitingMessages;
    }
    // Some systems take seconds to refuse a connection to a crashed node, and a round would wait
    // for that.
    return gossipMode.hasRounds()
        ? (_, to, _) -> find(names.of(to)).filter(Member::isRunning).isPresent()
        : startups;
  }

  public NodeRecovery recovery() {
    return recovery;
  }

  /// Opens ports and logs for `count` new nodes. If this method fails, call [#closeAll].
  public Map<String, Prepared> prepare(int count) throws IOException {
    cluster.host().keepPortsAscending(count);
    var prepared = new LinkedHashMap<String, Prepared>();
    for (var i = 0; i < count; i++) {
      var node = prepare();
      prepared.put(node.name(), node);
    }
    return prepared;
  }

  /// Prepares the nodes of a run that continues. Each node gets a new port. If this method fails,
  /// call [#closeAll] to release the nodes already prepared.
  public Map<String, Prepared> prepare(ResumePoint point) throws IOException {
    var past = point.past();
    cluster.host().skipConnectionNumbers(past.lowestConnection(), past.highestConnection());
    cluster.host().keepPortsAscending(point.nodes().size());
    recovery.continueFrom(point);
    var prepared = new LinkedHashMap<String, Prepared>();
    for (var node : point.nodes()) {
      var next = prepare(node.name(), 0, () -> recovery.resume(node, point));
      next.journaler().continueLogAfter(point.lastRecord(node));
      names.add(next.address(), next.name());
      prepared.put(next.name(), next);
    }
    lastNumber = past.lastNode();
    return prepared;
  }

  /// Puts the messages of a run that continues back on their links, under their old frame IDs. Call
  /// it while the clock is paused, after the nodes have been added and before they start.
  public void restoreMessages(ResumePoint point) {
    var past = point.past();
    waitingMessages.reserveAll(past.messageNames());
    var counters = new HashMap<FrameKey, AtomicInteger>();
    for (var flight : point.messages()) {
      var key = flight.frame();
      var link = flight.link();
      var id = new FrameId(key.connection(), key.ordinal(), key.copy());
      var frame = new Frame(addressOf(link.from(), point), flight.message());
      var copies =
          counters.computeIfAbsent(key.original(), it -> new AtomicInteger(past.lastCopy(it)));
      if (flight.name() != null) {
        waitingMessages.restore(new Waiting(flight.name(), link, id, frame, copies));
        continue;
      }
      matcher.stillMoves(key, link);
      var transport = get(link.to()).transport();
      if (past.isUnread(key)) {
        transport.restoreUnread(id, frame);
      } else {
        transport.restoreDelayed(id, frame, flight.sentAtNanos(), flight.dueNanos(), copies);
      }
      if (isManual) { // the moment is inside a move, whose messages were about to wait
        transport.held(id).filter(HeldFrame::take).ifPresent(it -> waitingMessages.hold(it, link));
      }
    }
  }

  /// A local node has a new address, and an external node keeps its own.
  private PeerAddress addressOf(String node, ResumePoint point) {
    return find(node)
        .map(Member::address)
        .or(() -> point.snapshot().node(node).map(NodeSnapshot::address))
        .orElseThrow();
  }

  /// Prepares a new node. Names are never reused, so that an update's origin stays unambiguous.
  public Prepared prepare() throws IOException {
    var name = "n" + (lastNumber + 1);
    var prepared = prepare(name, 0, () -> recovery.begin(name, null));
    lastNumber++;
    names.add(prepared.address(), prepared.name());
    return prepared;
  }

  /// Prepares a crashed node for a restart on its previous port.
  public Prepared prepare(Member crashed) throws IOException {
    var before = crashed.runner().settings().actor();
    return prepare(
        crashed.name(), crashed.address().port(), () -> recovery.begin(crashed.name(), before));
  }

  private interface StateLoader {
    NodeRecovery.InitialState load() throws IOException;
  }

  private Prepared prepare(String name, int port, StateLoader loader) throws IOException {
    var journaler =
        new NodeJournaler(name, names, journal, matcher, externalNodes, waitingMessages);
    var sockets = cluster.host().listen(cluster, port, journaler);
    var transport =
        new FaultyTransport(
            sockets, clock, clock::hopClusterNanos, journaler, seeds.nextLong(), names::of);
    var prepared = new Prepared(name, begin(loader, transport), transport, journaler);
    waiting.add(prepared);
    return prepared;
  }

  private static NodeRecovery.InitialState begin(StateLoader loader, Transport transport)
      throws IOException {
    try {
      return loader.load();
    } catch (IOException | RuntimeException noLog) {
      transport.abort();
      throw noLog;
    }
  }

  /// Journals the start of a node and, on a restart, the result of log recovery.
  public void journalStart(Prepared prepared) {
    var initial = prepared.initial();
    journal.append(
        new JournalEvent.NodeStarted(
            prepared.name(),
            prepared.address(),
            initial.actor(),
            initial.recovered().state(),
            false));
    if (initial.log() != null
        && members.containsKey(prepared.name())
        && !journal.latest().node(prepared.name()).orElseThrow().isErased()) {
      var recovery = initial.log().recovery();
      journal.append(
          new JournalEvent.LogRecovered(prepared.name(), recovery.records(), recovery.discarded()));
    }
  }

  /// Adds a node with its peers and delivery mode. Call [#journalStart] first, and [Member#start]
  /// once the node has been told everything else.
  public void add(Prepared prepared, List<PeerAddress> peers) {
    var address = prepared.address();
    var runner = newRunner(prepared, peers);
    waiting.remove(prepared);
    var instance = new Member.Instance(runner, prepared.transport(), prepared.journaler());
    var known = members.get(prepared.name());
    if (known == null) {
      members.put(prepared.name(), new Member(prepared.name(), address, instance));
    } else {
      known.restart(instance);
      if (isManual || gossipMode.hasRounds()) {
        reconnectTo(known);
      }
    }
  }

  /// Ends the others' old connections to a restarted node, and their backoff. Only the tree would
  /// repair a message that is lost to these.
  public void reconnectTo(Member restarted) {
    all().stream()
        .filter(it -> it != restarted && it.isRunning())
        .forEach(it -> it.transport().reconnect(restarted.address()));
  }

  /// Adds a node that the journal already shows as down, with the port and log for a restart.
  public void addCrashed(Prepared prepared) {
    prepared.journaler().mute();
    add(prepared, List.of());
    crash(get(prepared.name()));
  }

  private NodeRunner newRunner(Prepared prepared, List<PeerAddress> peers) {
    var initial = prepared.initial();
    var settings =
        new NodeSettings(
            initial.actor(),
            prepared.address(),
            cluster.rule(),
            cluster.gossip().syncIntervalMillis() * 1_000_000L,
            cluster.gossip().fanout(),
            cluster.gossip().maxSyncPeers(),
            initial.recovered(),
            cluster.bug(),
            cluster.custom());
    var transport = prepared.transport();
    var runner =
        new NodeRunner(
            settings, transport, clock, prepared.journaler(), seeds.nextLong(), initial.log());
    transport.intercept(interceptor());
    // The node must be quiet before it learns its peers, or it would contact one.
    if (isManual) {
      runner.offer(new Event.DeliveryChanged(true));
    } else if (gossipMode.hasRounds()) {
      runner.offer(
          new Event.GossipChanged(
              gossipMode, journal.latest().rounds().uselessRounds(prepared.name())));
    }
    runner.offer(new Event.PeersLearned(peers));
    return runner;
  }

  /// Sorts the nodes by number. The order determines the topology and which node is removed next.
  public void sort() {
    synchronized (members) {
      NodeNames.sorted(names()).forEach(name -> members.put(name, members.remove(name)));
    }
  }

  public void crash(Member member) {
    startups.nodeDown(member.address());
    member.crash(cluster.host());
    nodeDown(member.name());
  }

  /// Deletes the log of a crashed node, if it has one.
  public void erase(Member member) {
    if (member.isRunning()) {
      throw CommandRefusal.because("refused.erase", member.name());
    }
    if (recovery.deleteLog(member.name())) {
      journal.append(new JournalEvent.DiskErased(member.name()));
    }
  }

  private void nodeDown(String name) {
    matcher.nodeDown(name);
    waitingMessages.nodeDown(name);
  }

  public void remove(Member member) {
    startups.nodeDown(member.address());
    if (member.isRunning()) {
      member.instance().journaler().expectLeave();
      member.runner().close();
    } else {
      journal.append(new JournalEvent.NodeRemoved(member.name()));
    }
    nodeDown(member.name());
    members.remove(member.name());
    newcomers.remove(member.name());
    member.releasePort();
    recovery.deleteLog(member.name());
  }

  /// Stops all nodes abruptly and deletes their logs. The deletions run in parallel to save time.
  public void closeAll() {
    waiting.forEach(Prepared::abandon);
    waiting.clear();
    forEachInParallel(
        clock.scheduler(),
        all(),
        member -> {
          member.runner().crash();
          member.releasePort();
          recovery.deleteLog(member.name());
        });
    names().forEach(this::nodeDown);
    recovery.deleteLogs();
  }

  static <T> void forEachInParallel(Scheduler scheduler, Collection<T> items, Consumer<T> action) {
    var done = new CountDownLatch(items.size());
    for (var item : items) {
      scheduler.spawn(() -> {
        try {
          action.accept(item);
        } finally {
          done.countDown();
        }
      });
    }
    try {
      done.await();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
