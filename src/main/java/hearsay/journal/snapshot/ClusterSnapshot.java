package hearsay.journal.snapshot;

import hearsay.base.text.Detail;
import hearsay.base.text.ProcessNames;
import hearsay.base.text.ShortNames;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.crdt.WholeState;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.peer.PeerState;
import hearsay.engine.protocol.Message;
import hearsay.journal.event.CartLedger;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.OperationLedger;
import hearsay.journal.event.OperationSet;
import hearsay.journal.event.Requests;
import hearsay.journal.sides.Group;
import hearsay.journal.sides.Reachability;
import hearsay.journal.sides.Seat;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PVector;

/// The immutable state of the cluster at one journal position.
///
/// @param position the number of journal entries applied
/// @param atNanos the cluster time of the last applied entry
/// @param hopNanos the message delay in real time
/// @param clockRate cluster seconds per real second while the cluster is not paused
/// @param nodes the nodes by name; crashed nodes are included, and removed nodes are not
/// @param links the directed links of the topology, plus those to and from external nodes
/// @param flights the frames that were sent and are not yet delivered or lost
/// @param trackedRequests null until the first read or change of consistency; see [#requests]
/// @param trackedRounds null until the nodes first gossip in rounds; see [#rounds]
/// @param trackedUpdates null until the first update; see [#recentUpdates]
public record ClusterSnapshot(
    long position,
    long atNanos,
    Rule rule,
    String topology,
    long hopNanos,
    double clockRate,
    boolean isPaused,
    PMap<String, NodeSnapshot> nodes,
    PMap<Link, LinkSnapshot> links,
    PMap<FrameKey, InFlightMessage> flights,
    Environment environment,
    OperationLedger operations,
    Reachability reachability,
    @Nullable Requests trackedRequests,
    @Nullable GossipRounds trackedRounds,
    @Nullable RecentUpdates trackedUpdates) {

  public static final long NANOS_PER_MILLI = 1_000_000;

  public static final ClusterSnapshot EMPTY =
      new ClusterSnapshot(
          0,
          0,
          Rule.PN,
          "",
          0,
          1,
          false,
          HashTreePMap.empty(),
          HashTreePMap.empty(),
          HashTreePMap.empty(),
          Environment.NONE,
          OperationLedger.EMPTY,
          Reachability.EMPTY,
          null,
          null,
          null);

  /// Returns the name of a [custom][Rule#isCustom] rule, or an empty string for a built-in one.
  public String ruleName() {
    return Objects.requireNonNullElse(environment.ruleName(), "");
  }

  /// Returns the custom rule's latest fault on each running node whose state has not changed since.
  public Map<String, Detail> ruleFaults() {
    var faults = environment.ruleFaults();
    return faults == null ? Map.of() : faults.latest();
  }

  public Optional<NodeSnapshot> node(String name) {
    return Optional.ofNullable(nodes.get(name));
  }

  /// Returns what the run's story calls its nodes.
  public ProcessNames names() {
    return environment.processNames();
  }

  /// Returns the short forms of the nodes' and sides' names. Keep the result while drawing.
  public ShortNames shortNames() {
    var titles = nodes.keySet().stream().map(this::displayName);
    var sides = Stream.ofNullable(environment.sideNames()).flatMap(it -> it.values().stream());
    return new ShortNames(
        Stream.concat(names().list().stream().map(ProcessNames::spaced), titles).toList(),
        sides.map(ProcessNames::spaced).distinct().toList());
  }

  public ClusterSnapshot withNames(List<String> names) {
    return with(links, environment.withNames(names));
  }

  public ClusterSnapshot withLinks(PMap<Link, LinkSnapshot> others) {
    return with(others, environment);
  }

  private ClusterSnapshot with(PMap<Link, LinkSnapshot> links, Environment environment) {
    return new ClusterSnapshot(
        position,
        atNanos,
        rule,
        topology,
        hopNanos,
        clockRate,
        isPaused,
        nodes,
        links,
        flights,
        environment,
        operations,
        reachability,
        trackedRequests,
        trackedRounds,
        trackedUpdates);
  }

  /// Returns a node's display name. An external node is shown by its address if it has not reported
  /// a name, or if a local node has the same name. Unknown names are returned unchanged.
  public String displayName(String node) {
    if (nodes.containsKey(node)) {
      return displayName(nodes, node);
    }
    var former = environment.departedFrom(node);
    return former.isEmpty() ? node : former.getLast().name();
  }

  public Link withDisplayNames(Link link) {
    return new Link(displayName(link.from()), displayName(link.to()));
  }

  /// Returns the display name that a node had at a journal position. The position matters because
  /// different external nodes can use the same address at different times.
  public String displayName(String node, long entryPosition) {
    return environment.departedFrom(node).stream()
        .filter(former -> former.position() >= entryPosition)
        .findFirst()
        .map(Environment.Departed::name)
        .orElseGet(() -> displayName(node));
  }

  public boolean hasSeenExternal() {
    return environment.departed() != null
        || nodes.values().stream().anyMatch(NodeSnapshot::isExternal);
  }

  @SuppressWarnings("ReferenceEquality") // both nodes come from the same map
  public static String displayName(Map<String, NodeSnapshot> nodes, String node) {
    var shown = nodes.get(node);
    if (shown == null || (shown.isExternal() && shown.reported() == null)) {
      return node;
    }
    var digest = shown.reported();
    var name = (digest == null ? shown.actor() : digest.actor()).name();
    var own = nodes.get(name);
    return own == null || own == shown || !own.actor().name().equals(name) ? name : node;
  }

  /// Whether an external node has disconnected from all local nodes. A disconnection that was
  /// caused by cutting links does not count.
  public boolean isGone(NodeSnapshot node) {
    if (!node.isExternal() || !node.hasKnownValue()) {
      return false;
    }
    var directions = running().stream().flatMap(own -> between(own.name(), node.name())).toList();
    return !directions.isEmpty()
        && directions.stream().allMatch(direction -> direction.sockets().isEmpty())
        && (directions.stream().noneMatch(direction -> direction.faults().isSevered())
            || directions.stream().anyMatch(this::isUsedAndUncut));
  }

  private boolean isUsedAndUncut(LinkSnapshot direction) {
    return direction.traffic().framesSent() > 0
        && between(direction.link().from(), direction.link().to())
            .noneMatch(its -> its.faults().isSevered());
  }

  /// Returns the running nodes that have an empty state and have never been connected.
  public List<String> neverConnected() {
    var blank =
        nodes.values().stream()
            .filter(node -> node.isRunning() && node.state().version().signum() == 0)
            .map(NodeSnapshot::name)
            .collect(Collectors.toCollection(HashSet::new));
    for (var all = links.values().iterator(); !blank.isEmpty() && all.hasNext(); ) {
      var link = all.next();
      if (!link.isUntouched()) {
        blank.remove(link.link().from());
        blank.remove(link.link().to());
      }
    }
    return NodeNames.sorted(blank);
  }

  /// Returns a node's own table of peers, which is empty while it is down. The journal does not
  /// record that a node removes a peer, which it does when their link goes or the peer departs.
  public Map<String, PeerState> peersOf(NodeSnapshot node) {
    return node.peers().entrySet().stream()
        .filter(it -> !node.isDown() && isStillPeer(node.name(), it.getKey()))
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /// An external peer is named by its address, and has no link until it has been reached.
  private boolean isStillPeer(String node, String peer) {
    return links.containsKey(new Link(node, peer))
        || (peer.contains(":") && environment.departedFrom(peer).isEmpty());
  }

  /// Whether a running node stands alone because the discovery server has not given it a peer list.
  /// It has no links, and so is on no side of a partition.
  public boolean awaitsPeers(String node) {
    var discovery = environment.discovery();
    return discovery != null && discovery.withoutPeers().contains(node) && isRunning(node);
  }

  /// Returns the nodes that [#awaitsPeers], in [NodeNames#ORDER].
  public List<String> awaitingPeers() {
    var discovery = environment.discovery();
    return discovery == null || discovery.newcomers() == null
        ? List.of()
        : NodeNames.sorted(discovery.withoutPeers().stream().filter(this::isRunning).toList());
  }

  /// Whether the cluster has a discovery server that is stopped or unreachable.
  public boolean isDiscoveryDown() {
    var discovery = environment.discovery();
    return discovery != null && (!discovery.isRunning() || discovery.isUnreachable());
  }

  public boolean isTraced() {
    return nodes.values().stream().anyMatch(NodeSnapshot::isTraced);
  }

  /// Returns the running local nodes in [NodeNames#ORDER].
  public List<NodeSnapshot> running() {
    return inOrder(NodeSnapshot::isRunning);
  }

  public Set<Link> cutLinks() {
    return links.values().stream()
        .filter(link -> link.faults().isSevered())
        .map(LinkSnapshot::link)
        .collect(Collectors.toUnmodifiableSet());
  }

  public List<NodeSnapshot> down() {
    return inOrder(NodeSnapshot::isDown);
  }

  /// Whether a node has a log that has not been erased since the node last stopped.
  public boolean keptItsLog(String node) {
    return environment.isLogged() && node(node).filter(it -> !it.isErased()).isPresent();
  }

  /// Returns the stopped nodes that have a write-ahead log, with the states they would recover.
  public List<NodeSnapshot> recoverable() {
    if (!environment.isLogged()) {
      return List.of();
    }
    var logged = inOrder(environment::isRecoverable);
    return environment.bug() == InjectedBug.EARLY_ACK
        ? logged.stream().map(node -> node.isDurable() ? node : node.withDurableState()).toList()
        : logged;
  }

  public List<NodeSnapshot> failed() {
    return inOrder(node -> node.lifecycle() == NodeSnapshot.Lifecycle.FAILED);
  }

  /// Returns the nodes that pass a test, in [NodeNames#ORDER].
  public List<NodeSnapshot> inOrder(Predicate<NodeSnapshot> which) {
    return nodes.values().stream()
        .filter(which)
        .sorted(Comparator.comparing(NodeSnapshot::name, NodeNames.ORDER))
        .toList();
  }

  public Optional<LinkSnapshot> link(Link link) {
    return Optional.ofNullable(links.get(link));
  }

  private Stream<LinkSnapshot> between(String one, String other) {
    return Stream.of(new Link(one, other), new Link(other, one))
        .flatMap(direction -> link(direction).stream());
  }

  /// Whether the message's link is open and its receiver is a running local node.
  public boolean canArrive(InFlightMessage flight) {
    var link = links.get(flight.link());
    var receiver = nodes.get(flight.link().to());
    return receiver != null && receiver.isRunning() && (link == null || link.isPassable());
  }

  /// Whether delivering the message now would change its receiver's state. The result is an
  /// estimate if the receiver is external, and assumes that a custom rule is correct. An imported
  /// message with unknown content always counts as a change.
  public boolean wouldChangeReceiver(InFlightMessage flight) {
    var receiver = nodes.get(flight.link().to());
    if (receiver == null || receiver.isDown()) {
      return false;
    }
    return switch (receiver.state()) {
      case PnCounter _ -> wouldChangeEntries(flight, receiver);
      case VersionedCounter own -> LostUpdates.isAbove(flight.message(), own);
      case WholeState _ -> flight.hasUpdatesFor(receiver);
    };
  }

  /// Whether a message is a replica's answer to a node with a waiting request.
  public boolean answersRequest(InFlightMessage flight) {
    return (flight.message() instanceof Message.WriteAck
            || flight.message() instanceof Message.ReadReply)
        && requests().open().values().stream().anyMatch(it -> it.node().equals(flight.link().to()));
  }

  private boolean wouldChangeEntries(InFlightMessage flight, NodeSnapshot receiver) {
    if (rule.isOperationBased()) {
      return broadcasts().filter(it -> it.hasNews(flight, receiver)).isPresent();
    }
    var carried = PnOperations.carried(flight.message());
    if (receiver.isTraced() && carried.isEmpty()) {
      return true;
    }
    if (environment.bug().affectsMerge() && receiver.isRunning()) {
      return !carried.isEmpty() && receiver.isChangedBy(carried, environment.bug());
    }
    return flight.hasUpdatesFor(receiver)
        && !(receiver.isExternal() && hasSameState(flight.link().from(), receiver));
  }

  private boolean hasSameState(String sender, NodeSnapshot receiver) {
    var node = nodes.get(sender);
    return node != null && node.shownHash().equals(receiver.shownHash());
  }

  /// Counts the operations that only the named nodes have, either in memory or on disk. An
  /// operation is not counted if any other running node has it.
  public Tally heldOnlyBy(Set<String> names) {
    var holders =
        Stream.concat(
                nodes.values().stream().filter(node -> !node.isDown()), recoverable().stream())
            .filter(node -> names.contains(node.name()))
            .toList();
    var others =
        Stream.concat(
                nodes.values().stream().filter(NodeSnapshot::isRunning),
                external().holders().stream().filter(other -> !isGone(other)))
            .filter(other -> !names.contains(other.name()))
            .toList();
    var broadcasts = broadcasts().orElse(null);
    if (broadcasts != null) {
      var all = Stream.concat(holders.stream(), others.stream()).toList();
      return PnOperations.sum(
          PnOperations.missing(
              Broadcasts.totals(broadcasts.obtainable(others, Stream.empty())),
              Broadcasts.totals(broadcasts.obtainable(all, Stream.empty()))));
    }
    var safe = new UpdateSet(PnOperations.join(others), lineageOf(others));
    return PnOperations.sum(knowledge().missing(safe, knowledge().applied(holders)));
  }

  /// Returns the versioned counter operations that at least one of `holders` has in its state.
  public OperationSet lineageOf(List<NodeSnapshot> holders) {
    return holders.stream()
        .map(node -> operations.lineages().heldBy(node.name()))
        .reduce(OperationSet.EMPTY, OperationSet::union);
  }

  /// Returns the groups of running local nodes, ordered by group index. The nodes within a group
  /// can all reach each other. External nodes may still relay updates between groups: see
  /// [ExternalPeers#mayBridge].
  public PVector<Group> groups() {
    return reachability.groups();
  }

  /// Returns the members of a side that exist in this snapshot.
  public Stream<NodeSnapshot> members(Group side) {
    return side.members().stream().flatMap(name -> node(name).stream());
  }

  /// Returns how the [#groups] stand in a picture, from left to right.
  public List<Seat> seats() {
    return reachability.seats();
  }

  public Knowledge knowledge() {
    return new Knowledge(this);
  }

  /// Returns the cart's adds and removes. The ledger of a counter is empty.
  public CartLedger cartLedger() {
    var cart = operations.cart();
    return cart == null ? CartLedger.EMPTY : cart;
  }

  /// Returns the operations of an operation-based counter, or empty for another rule.
  public Optional<Broadcasts> broadcasts() {
    var ledger = operations.broadcasts();
    return ledger == null
        ? Optional.empty()
        : rule.deliveryOrder().map(order -> new Broadcasts(this, order, ledger));
  }

  /// Returns a time that a correct node clock has reached, and that is not before any update of a
  /// cart. Only the journal knows the exact time.
  public long clockMillis() {
    return cartLedger().epochMillis() + atNanos / NANOS_PER_MILLI;
  }

  public Requests requests() {
    return trackedRequests == null ? Requests.NONE : trackedRequests;
  }

  public Consistency consistency() {
    return requests().consistency();
  }

  /// Returns the merge of all confirmed writes. A read that starts now is stale if it lacks any.
  public CounterState confirmedState() {
    if (trackedRequests != null) {
      return trackedRequests.confirmedState();
    }
    return switch (rule.type()) {
      case PN, CART, CUSTOM_COUNTER -> PnOperations.of(operations.acknowledged());
      case VERSIONED ->
          inOrder(node -> !node.isExternal()).stream()
              .map(node -> node.state().asCounter())
              .max(Comparator.comparing(CounterState::version))
              .orElse(new VersionedCounter(0, 0));
    };
  }

  public RecentUpdates recentUpdates() {
    return trackedUpdates == null ? RecentUpdates.NONE : trackedUpdates;
  }

  /// Returns the colour of a node and its updates, or [AuthorColours#NONE].
  public int colour(String displayName) {
    return recentUpdates().colours().of(displayName, nodes.size());
  }

  public GossipRounds rounds() {
    return trackedRounds == null ? GossipRounds.NONE : trackedRounds;
  }

  /// Whether *Manual* is on, so that either messages or rounds wait for the user.
  public boolean waitsForUser() {
    return isManual() || rounds().isManual();
  }

  /// Whether delivery is manual, so that every message waits. It never is while the nodes gossip in
  /// rounds.
  public boolean isManual() {
    return environment.manualSince() != null;
  }

  /// Returns the messages that wait for the user, in the order in which they were sent. In
  /// automatic mode, these are the ones that the user has held. The receivers of one message are in
  /// [NodeNames#ORDER], whichever socket was written first.
  public List<InFlightMessage> waiting() {
    var waiting = flights.values().stream().filter(InFlightMessage::waits).toList();
    var sent = new HashMap<String, Long>();
    waiting.forEach(it -> sent.merge(it.name(), it.position(), Math::min));
    return waiting.stream()
        .sorted(
            Comparator.comparingLong((InFlightMessage it) -> sent.getOrDefault(it.name(), 0L))
                .thenComparing(it -> it.link().to(), NodeNames.ORDER)
                .thenComparingInt(it -> it.frame().copy()))
        .toList();
  }

  /// Returns N: the number of local nodes, including crashed ones.
  public int replicaCount() {
    return (int) nodes.values().stream().filter(node -> !node.isExternal()).count();
  }

  /// Returns the running nodes that can reach fewer than `quorum` replicas, in [NodeNames#ORDER].
  public List<String> withoutQuorum(int quorum) {
    if (quorum <= 1) {
      return List.of();
    }
    var neighbours =
        answeringLinks(nodes.keySet())
            .collect(Collectors.groupingBy(Link::from, Collectors.counting()));
    return running().stream()
        .map(NodeSnapshot::name)
        .filter(node -> 1 + neighbours.getOrDefault(node, 0L) < quorum)
        .toList();
  }

  /// Whether the nodes' timers start anti-entropy, which repairs whatever they have missed.
  public boolean runsAntiEntropy() {
    return rule().hasAntiEntropy() && !isManual() && !rounds().isOn();
  }

  /// Returns the links from the given nodes over which a running replica can answer a request.
  public Stream<Link> answeringLinks(Set<String> from) {
    return links.values().stream()
        .filter(out -> from.contains(out.link().from()) && out.isPassable())
        .map(LinkSnapshot::link)
        .filter(out -> isRunning(out.to()))
        .filter(out -> link(out.reversed()).filter(LinkSnapshot::isPassable).isPresent());
  }

  private boolean isRunning(String node) {
    return node(node).filter(NodeSnapshot::isRunning).isPresent();
  }

  public ExternalPeers external() {
    return new ExternalPeers(this);
  }

  public boolean isAgreed() {
    return NodeSnapshot.areAgreed(nodes.values());
  }
}
