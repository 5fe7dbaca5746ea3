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
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The commands that involve the discovery server. A node that is added to a cluster with a server
/// is a newcomer, which gets its links only once it has registered and received its peer list.
///
/// The request and the answer each take one message delay of cluster time, so a pause stops them.
/// No command waits for that. Call [#finish] before a step, so that the step's result does not
/// depend on how soon it comes.
///
/// Thread-safe. Callers must not hold the `CommandLock`, which is free while the server answers.
final class Admission {
  /// How long a command waits for the server. After that, newcomers join in the background.
  private static final Duration LIMIT = Duration.ofSeconds(60);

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
  private final RoundDriver rounds;
  private final CompletableFuture<Boolean> opened = new CompletableFuture<>();

  /// What is on its way, if anything. It changes only under the `CommandLock`. No gossip round
  /// begins meanwhile, or the pace would decide which rounds a newcomer misses.
  private volatile @Nullable Leg leg;

  /// One direction of the exchange with the server.
  private sealed interface Leg {
    /// When it arrives, in cluster time.
    long dueNanos();
  }

  /// @param returning the linked nodes that must first get back on a restarted server's list
  private record Requests(long dueNanos, List<String> returning, List<String> newcomers)
      implements Leg {}

  private record Answers(long dueNanos) implements Leg {}

  Admission(
      ClusterSettings settings,
      NodeWaits waits,
      CommandLock commands,
      Discovery discovery,
      MembershipChanges membership,
      RoundDriver rounds) {
    this.settings = settings;
    this.scheduler = settings.host().scheduler();
    this.clock = waits.clock();
    this.members = waits.members();
    this.commands = commands;
    this.discovery = discovery;
    this.membership = membership;
    this.rounds = rounds;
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
    finish();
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
    finish();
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
    finish();
    // A request or an answer has the delay of a message, while messages move by themselves.
    boolean travels = !members.isManual() && !clock.isPaused() && clock.hopClusterNanos() > 0;
    var result =
        commands.change(() -> {
          var made = change.make();
          if (travels) {
            taken.accept(made);
          }
          if (isAfterRestart || !members.newcomers().isEmpty()) {
            var returning = isAfterRestart ? members.linkable() : List.<String>of();
            rounds.suspend();
            send(new Requests(afterHop(), returning, members.newcomers()));
          }
          return made;
        });
    if (!travels) {
      finish();
      taken.accept(result);
    }
    return result;
  }

  private long afterHop() {
    return clock.nowNanos() + clock.hopClusterNanos();
  }

  /// The arrival may block, so it does not run on the clock's thread.
  private void send(Leg next) {
    leg = next;
    var _ = clock.at(next.dueNanos(), () -> scheduler.execute(() -> arrive(next)));
  }

  /// Whether requests or answers are on their way. It does not block.
  boolean isUnderWay() {
    return leg != null;
  }

  /// Whether requests or answers have had their delay, and are being handled. It does not block.
  boolean isArriving() {
    var present = leg;
    return present != null && present.dueNanos() <= clock.nowNanos();
  }

  /// Skips the rest of the delay. It returns when the newcomers have their links or have been
  /// refused, also while the cluster is paused.
  void finish() {
    for (var present = leg; present != null; present = leg) {
      arrive(present);
    }
  }

  /// The timer and [#finish] may both call this. Registering twice is harmless, and only the first
  /// of them goes on.
  private void arrive(Leg arriving) {
    if (isUnderWay(arriving) && arriving instanceof Requests(_, var returning, var newcomers)) {
      register(returning);
      register(newcomers);
    }
    commands.run(() -> {
      if (!isUnderWay(arriving)) {
        return;
      }
      if (arriving instanceof Requests && !admissible().isEmpty()) {
        send(new Answers(afterHop()));
        return;
      }
      try {
        admit();
      } finally {
        leg = null;
        rounds.resume();
      }
    });
  }

  @SuppressWarnings("ReferenceEquality") // on a paused clock, a later leg may be equal
  private boolean isUnderWay(Leg asked) {
    return leg == asked;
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

  /// Admits the newcomers that nothing is on its way for, such as those of an external server that
  /// has come back. Call it periodically.
  void admitLate() {
    if (!members.newcomers().isEmpty() && opened.isDone()) {
      commands.runIfOpen(() -> join(isUnderWay() ? List.of() : members.newcomers()));
      if (hasAdmissible() && !isUnderWay()) {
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
