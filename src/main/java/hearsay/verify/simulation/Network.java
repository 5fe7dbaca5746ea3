package hearsay.verify.simulation;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.fault.FaultDecision;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.Event;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The simulated network. Links deliver messages in FIFO order unless a fault reorders them. When a
/// link breaks, the sending node is notified unless [SimulationSettings#failsSilently] is set.
final class Network {
  /// A reordered message gets a random extra delay. This is the minimum width of the range of such
  /// delays.
  private static final long MIN_REORDER_WINDOW_NANOS = 2_000_000L;

  /// Number of recent messages kept for replay with a forged sender.
  private static final int REPLAY_CAPACITY = 32;

  private final SimulationSettings settings;
  private final EventQueue eventQueue;
  private final Recorder recorder;
  private final CoverageCounts coverage;
  private final List<Machine> machines = new ArrayList<>();
  private final List<List<Channel>> channels = new ArrayList<>();
  private final Message[] recentMessages = new Message[REPLAY_CAPACITY];
  private long connections;
  private long sent;

  private static final class Channel {
    final Link link;
    final long seed;
    LinkFaults faults = LinkFaults.NONE;

    /// The link's faults plus the base latency and jitter.
    LinkFaults effectiveFaults;

    /// The connection number, or 0 while disconnected.
    long connection;

    long frames;

    long highestDelivered;

    long lastDueNanos;
    boolean hasFailed;

    final Map<FrameKey, VirtualFrame> inFlight = new LinkedHashMap<>();

    Channel(Link link, long seed, LinkFaults drawn) {
      this.link = link;
      this.seed = seed;
      this.effectiveFaults = drawn;
    }
  }

  Network(
      SimulationSettings settings,
      EventQueue eventQueue,
      Recorder recorder,
      CoverageCounts coverage) {
    this.settings = settings;
    this.eventQueue = eventQueue;
    this.recorder = recorder;
    this.coverage = coverage;
  }

  List<Machine> machines() {
    return machines;
  }

  List<CounterState> states() {
    return machines.stream().filter(Machine::isRunning).map(Machine::state).toList();
  }

  /// Returns the merged state of all running nodes. The result is empty if the cluster uses the
  /// versioned counter.
  PnCounter mergedState() {
    return states().stream().map(CounterState::history).reduce(PnCounter.empty(), PnCounter::merge);
  }

  void add(Machine added) {
    machines.add(added);
    var from = new ArrayList<Channel>();
    channels.add(from);
    for (var other : machines) {
      from.add(channel(added, other));
      if (other != added) {
        channels.get(other.number() - 1).add(channel(other, added));
      }
    }
  }

  private Channel channel(Machine from, Machine to) {
    var link = new Link(from.name(), to.name());
    long seed = FaultDecision.linkSeed(settings.seed(), from.address(), to.address());
    return new Channel(link, seed, withHop(LinkFaults.NONE));
  }

  private LinkFaults withHop(LinkFaults faults) {
    return new LinkFaults(
        faults.isSevered(),
        faults.latencyNanos() + settings.hopNanos(),
        faults.jitterNanos() + settings.hopNanos() / 4,
        faults.loss(),
        faults.duplication(),
        faults.reordering());
  }

  private Channel channel(Machine from, int to) {
    return channels.get(from.number() - 1).get(to - 1);
  }

  LinkFaults faults(Machine from, Machine to) {
    return channel(from, to.number()).faults;
  }

  void setFaults(Machine from, Machine to, LinkFaults faults) {
    var channel = channel(from, to.number());
    if (channel.faults.equals(faults)) {
      return;
    }
    boolean isHealed = channel.faults.isSevered() && !faults.isSevered();
    channel.faults = faults;
    channel.effectiveFaults = withHop(faults);
    if (faults.isSevered()) {
      breakOff(from, to, Detail.of("cut"));
      loseAll(channel, Detail.of("cut"));
    }
    recorder.add(() -> new JournalEvent.LinkFaultsChanged(channel.link, faults));
    if (isHealed) {
      channel.hasFailed = false;
      notifyLater(from, new Event.LinkOpened(to.address()));
    }
  }

  void down(Machine machine) {
    for (var other : machines) {
      if (other != machine) {
        breakOff(machine, other, Detail.of("down"));
        var towards = channel(other, machine.number());
        loseAll(towards, Detail.of("down"));
        if (towards.connection != 0) {
          close(towards, Detail.of("down"));
          notifyLater(other, new Event.ConnectionLost(machine.address()));
        }
      }
    }
  }

  /// Closes a connection, and tells its receiver.
  private void breakOff(Machine from, Machine to, Detail reason) {
    var channel = channel(from, to.number());
    if (channel.connection != 0) {
      close(channel, reason);
      notifyLater(to, new Event.IncomingEnded(from.address()));
    }
  }

  private void close(Channel channel, Detail reason) {
    long connection = channel.connection;
    channel.connection = 0;
    recorder.add(() -> new JournalEvent.SocketClosed(channel.link, connection, reason));
  }

  private void notifyLater(Machine machine, Event event) {
    if (!settings.failsSilently() && machine.isRunning()) {
      machine.scheduleInEpoch(settings.hopNanos(), () -> machine.receive(event, null));
    }
  }

  void send(Machine from, PeerAddress address, Message message) {
    var frame = new Frame(from.address(), message);
    int bytes = Codec.encode(frame).length;
    if (message.size() == Codec.MAX_ENTRIES_PER_PAGE) {
      coverage.hit(CoveragePoint.MANY_PAGES);
    }
    recentMessages[(int) (sent++ % REPLAY_CAPACITY)] = message;
    var to = machines.get(address.port() - Machine.FIRST_PORT);
    var channel = channel(from, to.number());
    if (channel.faults.isSevered() || !to.isRunning()) {
      var reason = channel.faults.isSevered() ? Detail.of("cut") : Detail.of("unreachable");
      channel.hasFailed = true;
      recorder.add(() -> new JournalEvent.FrameUnsent(channel.link, message.kind(), reason));
      notifyLater(from, new Event.PeerUnreachable(address, reason));
      return;
    }
    if (channel.connection == 0) {
      open(channel, from, to);
    }
    var key = new FrameKey(channel.connection, ++channel.frames, 0);
    var flight = new VirtualFrame(key, channel.link, frame);
    recorder.add(() -> new JournalEvent.FrameSent(key, channel.link, message, bytes));
    var decision = FaultDecision.of(channel.effectiveFaults, channel.seed, channel.frames);
    if (decision.isLost()) {
      coverage.hit(CoveragePoint.FRAME_LOST);
      lose(flight, Detail.of("lost"));
    } else {
      scheduleDelivery(flight, to, channel, dueNanos(channel, decision));
    }
    if (decision.isDuplicated()) {
      coverage.hit(CoveragePoint.FRAME_TWICE);
      var copy =
          new VirtualFrame(new FrameKey(key.connection(), key.ordinal(), 1), channel.link, frame);
      scheduleDelivery(copy, to, channel, eventQueue.nowNanos() + decision.duplicateDelayNanos());
    }
  }

  private void open(Channel channel, Machine from, Machine to) {
    channel.connection = ++connections;
    long connection = connections;
    recorder.add(
        () -> new JournalEvent.SocketOpened(channel.link, connection, Machine.FIRST_PORT / 2));
    notifyLater(
        from,
        channel.hasFailed
            ? new Event.LinkOpened(to.address())
            : new Event.ConnectionOpened(to.address()));
    channel.hasFailed = false;
  }

  private long dueNanos(Channel channel, FaultDecision decision) {
    long dueNanos = eventQueue.nowNanos() + decision.delayNanos();
    if (decision.isReordered()) {
      return dueNanos
          + (long)
              (decision.reorderFraction()
                  * Math.max(decision.delayNanos(), MIN_REORDER_WINDOW_NANOS));
    }
    channel.lastDueNanos = Math.max(channel.lastDueNanos, dueNanos);
    return channel.lastDueNanos;
  }

  private void scheduleDelivery(VirtualFrame flight, Machine to, Channel channel, long dueNanos) {
    var kind = flight.frame().message().kind();
    recorder.add(() -> new JournalEvent.FrameHeld(flight.key(), channel.link, kind, dueNanos));
    channel.inFlight.put(flight.key(), flight);
    eventQueue.after(
        dueNanos - eventQueue.nowNanos(),
        () -> {
          if (channel.inFlight.remove(flight.key()) != null) {
            if (flight.key().copy() == 0 && flight.key().ordinal() < channel.highestDelivered) {
              coverage.hit(CoveragePoint.FRAME_OVERTAKEN);
            }
            channel.highestDelivered = Math.max(channel.highestDelivered, flight.key().ordinal());
            var frame = flight.frame();
            to.receive(new Event.FrameReceived(frame.sender(), frame.message()), flight);
          }
        });
  }

  /// Drops the messages in flight immediately, as closing a real socket does.
  private void loseAll(Channel channel, Detail reason) {
    channel.inFlight.values().forEach(flight -> lose(flight, reason));
    channel.inFlight.clear();
  }

  void lose(VirtualFrame flight, Detail reason) {
    recorder.add(() -> new JournalEvent.FrameLost(flight.key(), flight.link(), reason));
  }

  void replay(Machine to, Machine forgedSender) {
    @Nullable Message message = recentMessages[(int) (sent * 7 % REPLAY_CAPACITY)];
    if (message != null && to != forgedSender && to.isRunning()) {
      var channel = channel(forgedSender, to.number());
      var key = new FrameKey(++connections, 1, 0);
      var flight = new VirtualFrame(key, channel.link, new Frame(forgedSender.address(), message));
      coverage.hit(CoveragePoint.FRAME_FORGED);
      to.recordFault(Detail.of("card.forged"));
      recorder.add(() -> new JournalEvent.FrameSent(key, channel.link, message, 0));
      to.receive(new Event.FrameReceived(forgedSender.address(), message), flight);
    }
  }
}
