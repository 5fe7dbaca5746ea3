package hearsay.cluster;

import hearsay.base.concurrent.Scheduler;
import hearsay.cluster.clock.ClusterClock;
import hearsay.cluster.member.Discovery;
import hearsay.cluster.member.Member;
import hearsay.cluster.member.Members;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.CommandLock;
import hearsay.cluster.settings.CommandRefusal;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.engine.crdt.Feature;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/// The commands that involve the discovery server. A node that is added to a cluster with a server
/// is a newcomer, which gets its links only once it has registered and received its peer list.
///
/// A command returns when its newcomers have their links or have been refused, so the next step
/// does not depend on timing. Thread-safe. Callers must not hold the `CommandLock`, which is free
/// while a command waits.
final class Admission {
  /// How long a command waits for the server. After that, newcomers join in the background.
  private static final Duration LIMIT = Duration.ofSeconds(60);

  /// The most that a request or its answer is delayed, so that no press waits long for a command.
  private static final long MAX_HOP_NANOS = 2_000_000_000L;

  /// How many nodes register with the embedded server at once. Hundreds would queue until their
  /// requests time out, and then wait for their next heartbeat.
  private static final int BATCH = 32;

  private final ClusterSettings settings;
  private final Scheduler scheduler;
  private final ClusterClock clock;
  private final Members members;
  private final CommandLock commands;
  private final Discovery discovery;
  private final MembershipChanges membership;
  private final CompletableFuture<Boolean> opened = new CompletableFuture<>();
  private final AtomicInteger commandsInProgress = new AtomicInteger();

  Admission(
      ClusterSettings settings,
      NodeWaits waits,
      CommandLock commands,
      Discovery discovery,
      MembershipChanges membership) {
    this.settings = settings;
    this.scheduler = settings.host().scheduler();
    this.clock = waits.clock();
    this.members = waits.members();
    this.commands = commands;
    this.discovery = discovery;
    this.membership = membership;
  }

  /// Sets up discovery on a background thread, because loading the HTTP classes is slow.
  void openInBackground(boolean isStopped) {
    if (settings.discovery() instanceof DiscoveryChoice.None) {
      opened.complete(true);
      return;
    }
    scheduler.spawn(() -> {
      try {
        open(settings.discovery(), isStopped);
      } finally {
        opened.complete(true);
      }
    });
  }

  private void open(DiscoveryChoice choice, boolean isStopped) {
    var found = discovery.find(choice);
    commands.run(() -> {
      if (commands.isClosed()) {
        found.close();
        return;
      }
      discovery.open(found);
      if (isStopped) {
        discovery.stop();
      }
      join(members.names());
    });
  }

  /// Waits until the server, if there is one, has answered or refused every running node.
  void awaitRegistrations() {
    scheduler.await(opened, LIMIT);
    register(members.names());
  }

  /// Adds nodes. See [#introducing] for `taken`.
  List<String> add(int count, Consumer<List<String>> taken) throws IOException {
    scheduler.await(opened, LIMIT);
    return introducing(() -> membership.add(count), /* isAfterRestart= */ false, taken);
  }

  void restart(String node) throws IOException {
    CommandLock.Change<String> restart =
        () -> {
          membership.restart(members.get(node));
          return node;
        };
    if (members.newcomers().contains(node)) {
      scheduler.await(opened, LIMIT);
      introducing(restart, /* isAfterRestart= */ false, _ -> {});
    } else {
      commands.change(restart);
    }
  }

  void stopServer() {
    requireOwnServer();
    commands.run(discovery::stop);
  }

  void startServer(Runnable taken) throws IOException {
    requireOwnServer();
    if (discovery.isServing()) {
      taken.run();
    } else {
      introducing(discovery::start, /* isAfterRestart= */ true, _ -> taken.run());
    }
  }

  /// A cluster that began without a server, such as the second of a comparison, gets one here.
  private void requireOwnServer() {
    Feature.DISCOVERY.require(settings.rule());
    if (settings.discovery() instanceof DiscoveryChoice.External(var url)) {
      throw CommandRefusal.because("refused.discovery.external", url.toString());
    }
    scheduler.await(opened, LIMIT);
    if (opened.isDone() && !commands.call(discovery::exists)) {
      open(new DiscoveryChoice.Embedded(0), /* isStopped= */ false);
      register(members.names());
    }
  }

  /// Makes a change, and then lets the newcomers ask for their peers.
  ///
  /// @param isAfterRestart whether the other nodes must first get back on the server's list
  /// @param taken gets the change's result once its immediate effects are in the journal. Requests
  ///   that travel are not among those.
  private <T> T introducing(CommandLock.Change<T> change, boolean isAfterRestart, Consumer<T> taken)
      throws IOException {
    commandsInProgress.incrementAndGet();
    try {
      var result = commands.change(change);
      var hop = hop();
      if (hop.isPositive()) {
        taken.accept(result);
      }
      if (isAfterRestart || !members.newcomers().isEmpty()) {
        scheduler.sleep(hop);
        register(isAfterRestart ? members.linkable() : List.of());
        register(members.newcomers());
        if (hasAdmissible()) {
          scheduler.sleep(hop);
          admit();
        }
      }
      if (!hop.isPositive()) {
        taken.accept(result);
      }
      return result;
    } finally {
      commandsInProgress.decrementAndGet();
    }
  }

  /// A request or an answer has the delay of a message, while messages move by themselves.
  private Duration hop() {
    return members.isManual() || clock.isPaused()
        ? Duration.ZERO
        : Duration.ofNanos(Math.min(clock.pace().hopNanos(), MAX_HOP_NANOS));
  }

  private void register(List<String> nodes) {
    long endNanos = scheduler.nanoTime() + LIMIT.toNanos();
    int size = discovery.isServing() ? BATCH : nodes.size();
    for (int first = 0; first < nodes.size(); first += size) {
      var batch = nodes.subList(first, Math.min(first + size, nodes.size()));
      commands.runIfOpen(() -> join(batch));
      scheduler.await(
          () -> batch.stream().noneMatch(discovery::expectsList),
          Duration.ofNanos(endNanos - scheduler.nanoTime()));
    }
  }

  private void join(List<String> nodes) {
    nodes.stream()
        .flatMap(node -> members.find(node).stream())
        .filter(Member::isRunning)
        .forEach(discovery::join);
  }

  /// Admits the newcomers that no command is waiting for, such as those of an external server that
  /// has come back. Call it periodically.
  void admitLate(RoundDriver rounds) {
    if (!members.newcomers().isEmpty() && opened.isDone()) {
      commands.runIfOpen(
          () -> join(commandsInProgress.get() == 0 ? members.newcomers() : List.of()));
      if (hasAdmissible() && commandsInProgress.get() == 0) {
        rounds.betweenRounds(this::admit);
      }
    }
  }

  private boolean hasAdmissible() {
    return !commands.call(this::admissible).isEmpty();
  }

  private void admit() {
    commands.runIfOpen(() -> membership.admit(admissible()));
  }

  /// A run that continues has no server if no port was free, and then nobody waits for one.
  private List<String> admissible() {
    return members.newcomers().stream()
        .filter(node -> discovery.hasList(node) || !discovery.exists())
        .toList();
  }
}
