package hearsay.cluster;

import hearsay.cluster.clock.Pace;
import hearsay.cluster.link.LinkControl;
import hearsay.cluster.link.LinkEditor;
import hearsay.cluster.member.Discovery;
import hearsay.cluster.member.Member;
import hearsay.cluster.member.Members;
import hearsay.cluster.member.ResumePoint;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.node.Event;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.quorum.ReplicaSet;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.NodeSnapshot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Coordinator that updates nodes, links and discovery registrations in the right order when the
/// membership changes. Callers must hold the `CommandLock`.
final class MembershipChanges {
  private final ClusterSettings settings;
  private final Journal journal;
  private final Members members;
  private final LinkControl links;
  private final LinkEditor linkEditor;
  private final Discovery discovery;
  private volatile Topology topology;
  private boolean usesQuorums;

  MembershipChanges(
      ClusterSettings settings,
      Journal journal,
      Members members,
      LinkControl links,
      LinkEditor linkEditor,
      Discovery discovery) {
    this.settings = settings;
    this.topology = settings.topology();
    this.journal = journal;
    this.members = members;
    this.links = links;
    this.linkEditor = linkEditor;
    this.discovery = discovery;
  }

  Topology topology() {
    return topology;
  }

  /// Starts the initial nodes. All nodes and links are journalled before any node runs.
  void start() throws IOException {
    var prepared = members.prepare(settings.nodes());
    journalStart();
    members.recovery().setAmnesia(settings.bug() == InjectedBug.AMNESIA);
    journalPace();
    prepared.values().forEach(members::journalStart);
    links.install(topology.links(List.copyOf(prepared.keySet()), settings.seed()));
    OpenFiles.checkAvailable(OpenFiles.needed(settings, prepared.size(), links.topology()));
    journalTopology(links.topology());
    prepared.values().forEach(node -> addAmong(prepared, node));
    if (!settings.consistency().isEventual()) {
      enableQuorums();
    }
    members.all().forEach(Member::start);
  }

  /// Opens the ports and logs of a run that continues, and journals that it does.
  Map<String, Members.Prepared> prepare(ResumePoint point) throws IOException {
    var prepared = members.prepare(point);
    var addresses = new HashMap<String, PeerAddress>();
    prepared.forEach((name, node) -> addresses.put(name, node.address()));
    journal.appendTogether(point.bridge(addresses, settings));
    return prepared;
  }

  /// Adds the nodes and messages of a run that continues, for the caller to start. It journals no
  /// start, crash, link or send.
  void resume(ResumePoint point, Map<String, Members.Prepared> prepared) throws IOException {
    links.resume(point, prepared);
    linkEditor.continueAfter(point.past().earlierLinks());
    OpenFiles.checkAvailable(OpenFiles.needed(settings, prepared.size(), links.topology()));
    var down = point.snapshot().down().stream().map(NodeSnapshot::name).collect(Collectors.toSet());
    down.forEach(name -> members.addCrashed(Objects.requireNonNull(prepared.get(name))));
    prepared.values().stream()
        .filter(node -> !down.contains(node.name()))
        .forEach(node -> addAmong(prepared, node));
    members.sort();
    point.newcomers().forEach(name -> members.setNewcomer(name, true));
    members.restoreMessages(point);
  }

  /// Tells the nodes who the replicas are, now and after every later change of membership. A
  /// newcomer counts as a replica that nobody can reach, so that all quorums intersect.
  void enableQuorums() {
    usesQuorums = true;
    announceReplicas(members.names());
  }

  private void announceReplicas(List<String> names) {
    if (usesQuorums) {
      var replicas = names.stream().map(members::get).toList();
      var addresses = replicas.stream().map(Member::address).toList();
      var change = new Event.ReplicasChanged(ReplicaSet.of(addresses), /* isPeersOnly= */ true);
      replicas.forEach(member -> member.runner().setReplicas(change));
    }
  }

  private void journalStart() {
    journal.append(
        new JournalEvent.ClusterStarted(
            settings.rule(),
            topology.text(),
            settings.hopNanos(),
            settings.seed(),
            settings.isLogged(),
            settings.bug(),
            settings.gossip(),
            settings.ruleName(),
            settings.names()));
  }

  private void journalPace() {
    var pace = new Pace(settings.hopNanos());
    journal.append(new JournalEvent.PaceChanged(pace.hopNanos(), pace.rate()));
  }

  private void addAmong(Map<String, Members.Prepared> others, Members.Prepared node) {
    members.add(
        node,
        links.neighbours(node.name()).stream()
            .flatMap(neighbour -> Stream.ofNullable(others.get(neighbour)))
            .map(Members.Prepared::address)
            .toList());
  }

  void setTopology(Topology next) {
    try {
      OpenFiles.checkAvailable(OpenFiles.needed(settings, members.size(), next));
    } catch (IOException tooMany) {
      throw new IllegalArgumentException(tooMany.getMessage(), tooMany);
    }
    topology = next;
    rewire(members.names());
  }

  private void rewire(List<String> names) {
    var linked = new ArrayList<>(names);
    linked.removeAll(Set.copyOf(members.newcomers()));
    var next = topology.links(linked, settings.seed());
    linkEditor
        .extendPartition(next, node -> members.find(node).filter(Member::isRunning).isPresent())
        .forEach(links::setDormant);
    links.rewire(topology.text(), next, this::leadsToExpired);
    announceReplicas(names);
  }

  /// A node cannot know a crashed peer that the discovery server has already dropped.
  private boolean leadsToExpired(Link link) {
    var peer = members.get(link.to());
    return !peer.isRunning() && discovery.omits(link.from(), peer);
  }

  private void journalTopology(Set<Link> next) {
    journal.append(new JournalEvent.TopologyChanged(topology.text(), next));
  }

  /// Adds nodes. If the cluster has a discovery server, they are newcomers until [#admit] is
  /// called. The topology is rebuilt only once at the end, because a rebuild visits every link.
  ///
  /// @throws IOException if the open-file limit is too low, in which case no node is added; or if a
  ///   node cannot be started, in which case the nodes already added are kept
  List<String> add(int count) throws IOException {
    ClusterSettings.checkNodes(settings.rule(), members.size() + count);
    if (members.isManual()) {
      ClusterSettings.checkManualNodes(members.size() + count);
    }
    OpenFiles.checkAvailable(OpenFiles.needed(settings, members.size() + count, topology));
    var added = new ArrayList<Members.Prepared>();
    try {
      while (added.size() < count) {
        added.add(members.prepare());
      }
    } finally {
      join(added);
    }
    return added.stream().map(Members.Prepared::name).toList();
  }

  private void join(List<Members.Prepared> added) {
    if (!added.isEmpty()) {
      added.forEach(members::journalStart);
      added.forEach(node -> members.setNewcomer(node.name(), discovery.exists()));
      added.forEach(node -> members.add(node, List.of()));
      if (discovery.exists()) {
        announceReplicas(members.names());
      } else {
        added.forEach(node -> members.startups().linked(node.address()));
        rewire(members.names());
      }
      added.forEach(node -> members.get(node.name()).start());
    }
  }

  /// Gives newcomers their links.
  void admit(List<String> newcomers) {
    if (!newcomers.isEmpty()) {
      newcomers.forEach(name -> members.setNewcomer(name, false));
      newcomers.forEach(name -> members.startups().linked(members.get(name).address()));
      rewire(members.names());
    }
  }

  void remove(List<Member> removed) {
    var names = new ArrayList<>(members.names());
    for (var member : removed) {
      names.remove(member.name());
      discovery.leave(member.name());
    }
    rewire(names);
    for (var member : removed) {
      members.remove(member);
      members.externalNodes().removeLocal(member.name());
    }
  }

  void crash(Member member) {
    discovery.crash(member.name());
    members.crash(member);
  }

  /// Cleans up after nodes that stopped because of an error. Idempotent.
  void cleanUpFailed() {
    members.all().stream()
        .filter(member -> member.instance().journaler().hasFailed())
        .forEach(this::crash);
  }

  void restart(Member member) throws IOException {
    if (member.isRunning()) {
      return;
    }
    var prepared = members.prepare(member);
    discovery.crash(member.name()); // the node may have failed since the last clean-up
    links.prepare(prepared);
    members.journalStart(prepared);
    members.add(prepared, List.of());
    announceReplicas(members.names());
    long replayNanos = members.replayNanos(prepared);
    if (replayNanos > 0) {
      members.startups().replay(member.address(), replayNanos, () -> links.link(member));
    } else {
      links.link(member);
    }
    member.start();
    if (!members.newcomers().contains(member.name())) {
      discovery.join(member);
    }
  }
}
