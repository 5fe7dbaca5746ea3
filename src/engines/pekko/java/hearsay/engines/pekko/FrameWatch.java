package hearsay.engines.pekko;

import hearsay.cluster.process.NodeReport;
import hearsay.cluster.process.ReportFeed;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.protocol.PeerAddress;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSelectionMessage;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.remote.artery.RemoteInstrument;

/// Reports each message between two replicators, when it is written and when it is read. Its number
/// travels with it. Pekko makes one of these for each encoder and decoder, which handle one message
/// at a time.
///
/// An internal interface of Pekko: its own tests fail if another version changes it.
public final class FrameWatch extends RemoteInstrument {
  private static final String REPLICATOR = "org.apache.pekko.cluster.ddata.Replicator$Internal$";

  /// Pekko's own are below 8.
  private static final byte IDENTIFIER = 23;

  /// Of each actor system in this process.
  private static final Map<ActorSystem, Reports> SYSTEMS = new ConcurrentHashMap<>();

  private final Reports reports;

  /// Of the message that is being written or read.
  private long number;

  private record Reports(ReportFeed feed, AtomicLong numbers) {}

  /// Called by Pekko.
  public FrameWatch(ExtendedActorSystem system) {
    reports = of(system);
  }

  private static Reports of(ActorSystem system) {
    return SYSTEMS.computeIfAbsent(system, _ -> new Reports(new ReportFeed(), new AtomicLong()));
  }

  /// Where the messages of this system are reported.
  static ReportFeed feed(ActorSystem system) {
    return of(system).feed();
  }

  @Override
  public byte identifier() {
    return IDENTIFIER;
  }

  @Override
  public void remoteWriteMetadata(
      ActorRef recipient, Object message, ActorRef sender, ByteBuffer buffer) {
    if (isReplicators(message)) {
      number = reports.numbers().incrementAndGet();
      buffer.putLong(number);
    }
  }

  @Override
  public void remoteMessageSent(
      ActorRef recipient, Object message, ActorRef sender, int size, long time) {
    if (isReplicators(message)) {
      reports
          .feed()
          .add(new NodeReport.Sent(number, address(recipient), kind(message), size, told(message)));
    }
  }

  @Override
  public void remoteReadMetadata(
      ActorRef recipient, Object message, ActorRef sender, ByteBuffer buffer) {
    number = buffer.getLong();
  }

  @Override
  public void remoteMessageReceived(
      ActorRef recipient, Object message, ActorRef sender, int size, long time) {
    if (isReplicators(message) && sender != null) {
      reports
          .feed()
          .add(
              new NodeReport.Received(number, address(sender), kind(message), size, told(message)));
    }
  }

  private static boolean isReplicators(Object message) {
    return name(message).startsWith(REPLICATOR);
  }

  /// Whom it is for may be a place, and no actor that the sender knows.
  private static String name(Object message) {
    return message instanceof ActorSelectionMessage placed
        ? name(placed.msg())
        : message.getClass().getName();
  }

  private static PeerAddress address(ActorRef actor) {
    return Vectors.address(actor.path().address());
  }

  private static PnCounter told(Object message) {
    return Vectors.within(message);
  }

  private static MessageKind kind(Object message) {
    return switch (name(message).substring(REPLICATOR.length())) {
      case "DeltaPropagation" -> MessageKind.DELTA;
      case "Gossip" -> MessageKind.STATE;
      case "Status" -> MessageKind.DIGEST;
      case "Write" -> MessageKind.WRITE;
      case "WriteAck$" -> MessageKind.WRITE_ACK;
      case "Read" -> MessageKind.READ;
      case "ReadResult" -> MessageKind.READ_REPLY;
      default -> MessageKind.DIGEST_ACK;
    };
  }
}
