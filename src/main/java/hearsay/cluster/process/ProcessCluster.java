package hearsay.cluster.process;

import hearsay.base.text.Detail;
import hearsay.base.text.Texts;
import hearsay.cluster.ClusterFactory;
import hearsay.cluster.Engine;
import hearsay.cluster.link.LinkEditor;
import hearsay.cluster.member.LogDirectory;
import hearsay.cluster.observe.RequestJournaler;
import hearsay.cluster.settings.Capabilities;
import hearsay.cluster.settings.Capability;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.CommandRefusal;
import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.net.http.HttpCaller;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.runtime.Outcome;
import hearsay.journal.Journal;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// A full mesh of third-party nodes, each running in its own process in real time. Membership
/// changes run one at a time and do not block updates.
final class ProcessCluster implements Engine {
  private static final Texts TEXTS = Texts.of(ProcessCluster.class);

  /// Maximum cluster size, kept low because each node process needs about 150 MB of memory.
  static final int MAX_NODES = 12;

  private final EngineHome home;
  private final ClusterSettings settings;
  private final long beginNanos = System.nanoTime();
  private final Journal journal = new Journal(this::nowNanos);
  private final ProcessJournaler journaler = new ProcessJournaler(journal);
  private final RequestJournaler requests = new RequestJournaler(journal);
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  /// Does not use [#threads], because the HTTP client fails if its executor stops during a call.
  private final HttpCaller caller = new HttpCaller(Thread::startVirtualThread);

  private final AtomicLong batches = new AtomicLong();
  private final @Nullable LogDirectory data;

  /// The most recent process of each node, even if the node has crashed.
  private final Map<String, ProcessRequests> members = new ConcurrentHashMap<>();

  private final Map<String, NodeProcess> running = new ConcurrentHashMap<>();

  private final ProcessLinks links = new ProcessLinks(running, journal, journaler);
  private final LinkEditor steps = new LinkEditor(links);
  private volatile List<String> names = List.of();
  private int lastNumber;
  private boolean isClosed;

  private ProcessCluster(EngineHome home, ClusterSettings wanted) {
    this.home = home;
    settings =
        new ClusterSettings(wanted.nodes(), Rule.PN, Topology.MESH, 0, wanted.seed())
            .withLog(wanted.isLogged())
            .withConsistency(hasQuorums() ? wanted.consistency() : Consistency.EVENTUAL);
    data = settings.isLogged() ? new LogDirectory(Rule.PN) : null;
  }

  /// Starts the nodes in parallel and joins them into one cluster.
  ///
  /// @throws IOException if a node cannot be started or the settings are not supported
  static ProcessCluster start(EngineHome home, ClusterSettings settings) throws IOException {
    var name = home.capabilities().name();
    if (!settings.rule().supports(Feature.OTHER_ENGINES) || settings.bug() != InjectedBug.NONE) {
      throw new IOException(TEXTS.get("rule", name));
    }
    if (settings.topology() != Topology.MESH) {
      throw new IOException(TEXTS.get("mesh", name));
    }
    if (settings.nodes() > MAX_NODES) {
      throw new IOException(TEXTS.get("many", name, MAX_NODES));
    }
    if (settings.consistency().read().isLinearizable()) {
      throw new IOException(TEXTS.get("linearizable", name));
    }
    var cluster = new ProcessCluster(home, settings);
    try {
      cluster.begin();
      return cluster;
    } catch (IOException | RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  private synchronized void begin() throws IOException {
    journal.append(
        new JournalEvent.ClusterStarted(
            Rule.PN, Topology.MESH.text(), 0, settings.seed(), settings.isLogged()));
    setConsistency(settings.consistency());
    var starting = new LinkedHashMap<String, Future<NodeProcess>>();
    for (var i = 0; i < settings.nodes(); i++) {
      var name = "n" + ++lastNumber;
      starting.put(name, threads.submit(launch(name, 0)));
    }
    for (var each : starting.entrySet()) {
      register(each.getKey(), await(each.getValue()));
    }
    rewire(List.copyOf(starting.keySet()));
    var first = await(starting.get("n1"));
    first.sendCommand("join", first.address());
    for (var joining :
        names.stream().map(name -> threads.submit(() -> join(name, first))).toList()) {
      await(joining);
    }
    if (hasQuorums()) {
      running.values().forEach(process -> process.awaitReplicas(names.size()));
    }
  }

  private static <T> T await(@Nullable Future<T> task) throws IOException {
    try {
      return Objects.requireNonNull(task).get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("cancelled", e);
    }
  }

  private Boolean join(String name, NodeProcess first) {
    var process = running.get(name);
    if (process != null && process != first) {
      process.sendCommand("join", first.address());
    }
    return true;
  }

  /// Returns a task that launches a node. Port 0 selects any free port.
  private Callable<NodeProcess> launch(String name, int port) throws IOException {
    var arguments = new LinkedHashMap<String, String>();
    arguments.put("name", name);
    arguments.put("host", ClusterSettings.LOOPBACK);
    arguments.put("port", Integer.toString(port));
    if (data != null) {
      arguments.put("data", data.directory(name).toString());
    }
    home.capabilities().options().forEach(option -> arguments.put(option.key(), option.chosen()));
    return () -> NodeProcess.start(home.directory(), arguments, caller);
  }

  private void register(String name, NodeProcess process) {
    journaler.started(name, process);
    var reader = new ReportReader(name, process, journaler);
    members.put(name, new ProcessRequests(name, process, reader, journal, journaler, threads));
    running.put(name, process);
    reader.start();
    var _ = process.process().onExit().thenRun(() -> ended(name, process));
  }

  private void ended(String name, NodeProcess process) {
    if (running.remove(name, process)) {
      var code = process.process().exitValue();
      journaler.ended(name, new JournalEvent.NodeFailed(name, Detail.of("process.ended", code)));
    }
  }

  private void rewire(List<String> next) {
    names = next;
    var mesh = Topology.MESH.links(next, settings.seed());
    var cuts = steps.extendPartition(mesh, running::containsKey);
    links.rewire(Topology.MESH.text(), mesh);
    links.apply(cuts);
  }

  @Override
  public Capabilities capabilities() {
    return home.capabilities();
  }

  @Override
  public ClusterSettings settings() {
    return settings;
  }

  @Override
  public Engine startAnother(ClusterSettings next) throws IOException {
    return start(home, next);
  }

  @Override
  public ClusterFactory withOptions(Map<String, String> chosen) {
    return home.withOptions(chosen);
  }

  @Override
  public Journal journal() {
    return journal;
  }

  @Override
  public long nowNanos() {
    return System.nanoTime() - beginNanos;
  }

  @Override
  public List<String> nodes() {
    return names;
  }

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
    return steps;
  }

  @Override
  public CompletableFuture<Outcome> operate(String node, Operation operation, long clockMillis) {
    return submit(node, operation, batches.incrementAndGet());
  }

  /// Submits the operations in parallel, without guaranteeing that they are causally concurrent.
  @Override
  public CompletableFuture<Map<String, Outcome>> operateConcurrently(
      Map<String, Operation> operations, long clockMillis) {
    var batch = batches.incrementAndGet();
    var outcomes = new LinkedHashMap<String, CompletableFuture<Outcome>>();
    operations.forEach((node, operation) -> outcomes.put(node, submit(node, operation, batch)));
    return CompletableFuture.allOf(outcomes.values().toArray(CompletableFuture<?>[]::new))
        .thenApply(_ -> {
          var answers = new LinkedHashMap<String, Outcome>();
          outcomes.forEach((node, outcome) -> answers.put(node, outcome.join()));
          return answers;
        });
  }

  private CompletableFuture<Outcome> submit(String node, Operation operation, long batch) {
    var counted =
        switch (operation) {
          case Operation.OnCounter onCounter -> onCounter;
          case Operation.OnCart _ ->
              throw CommandRefusal.because("refused.engine", capabilities().name());
        };
    var member = member(node);
    journal.append(new JournalEvent.OperationClicked(node, operation, batch));
    var levels = consistency();
    var replicas = levels.writeQuorum(names.size());
    return member.write(
        counted.signedAmount(),
        levels.waitsForWrites()
            ? startRequest(node, new ClientRequest.Write(counted), replicas)
            : null);
  }

  @Override
  public CompletableFuture<ClientRequest> read(String node) {
    return hasQuorums()
        ? member(node)
            .read(
                startRequest(
                    node, new ClientRequest.Read(), consistency().readQuorum(names.size())))
        : Engine.super.read(node);
  }

  private ProcessRequests.Quorum startRequest(String node, ClientRequest.Call call, int replicas) {
    return new ProcessRequests.Quorum(replicas, requests.start(node, call, replicas));
  }

  @Override
  public Consistency consistency() {
    return requests.consistency();
  }

  @Override
  public void setConsistency(Consistency consistency) {
    if (!hasQuorums()) {
      Engine.super.setConsistency(consistency);
    } else if (consistency.read().isLinearizable()) {
      throw new IllegalArgumentException(TEXTS.get("linearizable", capabilities().name()));
    }
    requests.setConsistency(consistency);
  }

  private boolean hasQuorums() {
    return capabilities().supported().contains(Capability.QUORUMS);
  }

  private ProcessRequests member(String node) {
    var member = members.get(node);
    if (member == null) {
      throw CommandRefusal.noNode(node);
    }
    return member;
  }

  @Override
  public synchronized String addNode() throws IOException {
    requireOpen();
    if (names.size() >= MAX_NODES) {
      throw new IllegalArgumentException(TEXTS.get("many", home.capabilities().name(), MAX_NODES));
    }
    var name = "n" + (lastNumber + 1);
    var process = await(threads.submit(launch(name, 0)));
    lastNumber++;
    register(name, process);
    var next = new ArrayList<>(names);
    next.add(name);
    rewire(List.copyOf(next));
    joinOthers(name, process);
    return name;
  }

  @Override
  public synchronized void restart(String node) throws IOException {
    requireOpen();
    var before = member(node).process();
    if (!running.containsKey(node)) {
      var process = await(threads.submit(launch(node, before.address().port())));
      links.prepare(node, process);
      register(node, process);
      joinOthers(node, process);
    }
  }

  /// Asynchronously asks a node to join the cluster, preferably through a reachable peer. An
  /// isolated node waits for a link to heal. If the node started its own cluster instead, the two
  /// clusters would never merge.
  private void joinOthers(String node, NodeProcess process) {
    var contact =
        names.stream()
            .filter(other -> !other.equals(node) && running.containsKey(other))
            .min(Comparator.comparing(other -> links.faults(new Link(node, other)).isSevered()))
            .map(other -> member(other).process().address());
    threads.execute(() -> process.sendCommand("join", contact.orElse(process.address())));
  }

  private void requireOpen() {
    if (isClosed) {
      throw new IllegalStateException("the cluster is closed");
    }
  }

  @Override
  public synchronized void crash(String node) {
    var process = member(node).process();
    if (running.remove(node, process)) {
      process.kill();
      journaler.ended(node, new JournalEvent.NodeCrashed(node));
    }
  }

  @Override
  public synchronized void erase(String node) {
    if (running.containsValue(member(node).process())) {
      throw CommandRefusal.because("refused.erase", node);
    }
    if (data != null && data.delete(node)) {
      journal.append(new JournalEvent.DiskErased(node));
    }
  }

  @Override
  public synchronized void removeNode(String node) {
    var process = member(node).process();
    if (running.remove(node, process)) {
      process.kill();
    }
    journaler.ended(node, new JournalEvent.NodeRemoved(node));
    members.remove(node);
    rewire(names.stream().filter(name -> !name.equals(node)).toList());
    running.values().stream()
        .findFirst()
        .ifPresent(o -> o.sendCommand("forget", process.address()));
    if (data != null) {
      data.delete(node);
    }
  }

  @Override
  public synchronized void close() {
    if (!isClosed) {
      isClosed = true;
      running.keySet().forEach(this::crash);
      threads.shutdownNow();
      if (data != null) {
        data.deleteAll();
      }
    }
  }
}
