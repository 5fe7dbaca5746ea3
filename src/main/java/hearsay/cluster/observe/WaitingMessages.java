package hearsay.cluster.observe;

import hearsay.engine.net.transport.FrameId;
import hearsay.engine.net.transport.HeldFrame;
import hearsay.engine.net.transport.Interceptor;
import hearsay.engine.net.transport.LossReason;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.Link;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The messages that have crossed their sockets and wait for the user. They belong to the network,
/// so they outlive a crash of either node. Thread-safe, and never calls a node or a transport.
public final class WaitingMessages implements Interceptor {
  private static final Pattern NUMBERED = Pattern.compile("m([0-9]{1,18})");

  /// One copy of a message, for one receiver. `copies` numbers its duplicates.
  public record Waiting(String name, Link link, FrameId id, Frame frame, AtomicInteger copies) {
    public FrameKey key() {
      return FrameMatcher.key(id);
    }

    public boolean opensExchange() {
      return frame.message().kind().opensExchange();
    }
  }

  private record Send(String from, Message message) {}

  /// A message that is still crossing its socket.
  private record Expected(String name, Link link, Message message) {}

  private final NodeAddresses addresses;
  private final FrameMatcher matcher;
  private final LongSupplier clusterNanos;
  private final Predicate<String> isRunning;
  private final List<Waiting> waiting = new ArrayList<>();
  private final List<Expected> expected = new ArrayList<>();

  /// The names given during the current move, so that all receivers of one send get the same name.
  private final Map<Send, String> names = new HashMap<>();

  private CompletableFuture<Void> arrivals = CompletableFuture.completedFuture(null);
  private @Nullable String chosenName;
  private long lastNumber;

  public WaitingMessages(
      NodeAddresses addresses,
      FrameMatcher matcher,
      LongSupplier clusterNanos,
      Predicate<String> isRunning) {
    this.addresses = addresses;
    this.matcher = matcher;
    this.clusterNanos = clusterNanos;
    this.isRunning = isRunning;
  }

  /// Takes over a message that the journal already shows as waiting.
  public synchronized void restore(Waiting message) {
    matcher.stillWaits(message.key());
    waiting.add(message);
  }

  /// Takes over the names that were used in a run that this cluster continues.
  public synchronized void reserveAll(Set<String> usedNames) {
    usedNames.forEach(this::reserve);
  }

  /// Starts a move. A message that is not part of a quorum request gets `name`.
  public synchronized void beginMove(@Nullable String name) {
    names.clear();
    chosenName = name;
    if (name != null) {
      reserve(name);
    }
  }

  /// Returns the first name after those used so far, without using it.
  public synchronized String nextName() {
    return "m" + nextNumber();
  }

  /// Returns the number in [#nextName].
  public synchronized long nextNumber() {
    return lastNumber + 1;
  }

  /// Skips the names before `next`, which is another cluster's [#nextName].
  public synchronized void skipTo(String next) {
    lastNumber = Math.max(lastNumber, Integer.parseInt(next.substring(1)) - 1);
  }

  /// Starts again at m1, or after the messages that are waiting.
  public synchronized void restartNames() {
    lastNumber = 0;
    waiting.forEach(it -> reserve(it.name()));
  }

  private String reserve(String name) {
    var numbered = NUMBERED.matcher(name);
    if (numbered.matches()) {
      lastNumber = Math.max(lastNumber, Long.parseLong(numbered.group(1)));
    }
    return name;
  }

  @Override
  public boolean onSend(PeerAddress from, PeerAddress to, Message message) {
    var link = new Link(addresses.of(from), addresses.of(to));
    if (!isRunning.test(link.to())) {
      return false;
    }
    synchronized (this) {
      var name =
          chosenName != null && !message.kind().isQuorum()
              ? chosenName
              : names.computeIfAbsent(new Send(link.from(), message), _ -> reserve(nextName()));
      if (expected.isEmpty()) {
        arrivals = new CompletableFuture<>();
      }
      expected.add(new Expected(name, link, message));
    }
    return true;
  }

  @Override
  public synchronized boolean onArrival(PeerAddress to, FrameId id, Frame frame) {
    var link = new Link(addresses.of(frame.sender()), addresses.of(to));
    var announced = takeExpected(link, frame.message());
    if (announced.isPresent()) {
      add(new Waiting(announced.get().name(), link, id, frame, new AtomicInteger()));
    } else {
      // It was given up as lost, or is from an external node, which cannot be told to keep quiet.
      matcher.lost(id, link, LossReason.DROPPED);
    }
    completeArrivals(); // last, so that the waiting thread finds the message in the journal
    return true;
  }

  private Optional<Expected> takeExpected(Link link, Message message) {
    var found =
        expected.stream()
            .filter(it -> it.link().equals(link) && it.message().equals(message))
            .findFirst();
    found.ifPresent(expected::remove);
    return found;
  }

  /// Stops expecting a message that the transport could not send.
  synchronized void unsent(Link link, Message message) {
    takeExpected(link, message);
    completeArrivals();
  }

  /// Stops expecting the messages on the sockets of a node that has stopped.
  public synchronized void nodeDown(String node) {
    expected.removeIf(it -> it.link().from().equals(node) || it.link().to().equals(node));
    completeArrivals();
  }

  /// Makes a frame wait that was taken off its link in automatic mode.
  public synchronized void hold(HeldFrame taken, Link link) {
    add(new Waiting(reserve(nextName()), link, taken.id(), taken.frame(), taken.copies()));
  }

  private void add(Waiting it) {
    var kind = it.frame().message().kind();
    if (matcher.waits(it.id(), it.link(), kind, it.name(), clusterNanos.getAsLong())) {
      waiting.add(it);
    }
  }

  /// Returns a future that is done once no message is crossing its socket.
  public synchronized Future<?> arrivals() {
    return arrivals;
  }

  private void completeArrivals() {
    if (expected.isEmpty()) {
      arrivals.complete(null);
    }
  }

  /// Gives up the messages that are crossing their sockets, and returns their receivers. They are
  /// dropped if they still come.
  public synchronized List<String> giveUpArrivals() {
    var receivers = expected.stream().map(it -> it.link().to()).distinct().toList();
    expected.clear();
    completeArrivals();
    return receivers;
  }

  public synchronized List<Waiting> all() {
    return List.copyOf(waiting);
  }

  public synchronized int size() {
    return waiting.size();
  }

  public synchronized Optional<Waiting> find(Predicate<Waiting> condition) {
    return waiting.stream().filter(condition).findFirst();
  }

  /// Returns the first copy of a message for a receiver. If a story gives its own message a name
  /// that a round has taken, the name means the story's.
  public synchronized Optional<Waiting> named(String name, String to) {
    return waiting.stream()
        .filter(it -> it.name().equals(name) && it.link().to().equals(to))
        .min(Comparator.comparing(Waiting::opensExchange));
  }

  /// Removes a message that the caller delivers. Returns false if it is not waiting.
  public synchronized boolean take(Waiting it) {
    return waiting.remove(it);
  }

  public synchronized void lose(Waiting it, LossReason reason) {
    if (waiting.remove(it)) {
      matcher.lost(it.id(), it.link(), reason);
    }
  }

  /// Loses the messages on a link that is cut or removed.
  public synchronized void loseAll(Link link) {
    all().stream().filter(it -> it.link().equals(link)).forEach(it -> lose(it, LossReason.SEVERED));
    expected.removeIf(it -> it.link().equals(link));
    completeArrivals();
  }

  public synchronized void duplicate(Waiting it) {
    if (waiting.contains(it)) {
      var id = new FrameId(it.id().connection(), it.id().ordinal(), it.copies().incrementAndGet());
      waiting.add(new Waiting(it.name(), it.link(), id, it.frame(), it.copies()));
      matcher.copyWaits(id, it.link(), it.frame().message(), it.name(), clusterNanos.getAsLong());
    }
  }
}
