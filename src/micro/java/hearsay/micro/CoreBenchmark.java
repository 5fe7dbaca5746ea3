package hearsay.micro;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.Effect;
import hearsay.engine.node.Event;
import hearsay.engine.node.NodeCore;
import hearsay.engine.node.NodeSettings;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.FrameDecoder;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.Blackhole;

/// What each operation costs again and again at every node: to merge, to read and write a frame, to
/// take a step. By [JMH](https://github.com/openjdk/jmh); what sockets and threads add,
/// `hearsay.bench` measures.
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(2)
public class CoreBenchmark {
  private static final PeerAddress HERE = PeerAddress.parse("127.0.0.1:7001");
  private static final PeerAddress THERE = PeerAddress.parse("127.0.0.1:7002");

  /// So much later than the last is each step of a node.
  private static final long STEP_NANOS = 1_000_000;

  /// How many have counted.
  @Param({"10", "1000"})
  public int actors;

  private PnCounter state;
  private PnCounter news;
  private ActorId speaker;
  private byte[] page;
  private FrameDecoder decoder;
  private NodeCore node;
  private long nowNanos;
  private long count;

  @Setup
  public void prepare() {
    var entries = new TreeMap<ActorId, Tally>();
    for (var number = 1; number <= actors; number++) {
      entries.put(new ActorId("n" + number, number), new Tally(number, 1));
    }
    state = PnCounter.of(entries);
    speaker = entries.lastKey();
    news = PnCounter.of(speaker, new Tally(actors + 1, 1));
    page = Codec.encode(new Frame(THERE, new Message.State(state)));
    decoder = new FrameDecoder();
    var self = new ActorId("self", 1);
    node = new NodeCore(NodeSettings.of(self, HERE, Rule.PN), new SplittableRandom(1), nowNanos);
    node.step(new Event.PeersLearned(List.of(THERE)), nowNanos);
    node.step(new Event.FrameReceived(THERE, new Message.State(state)), nowNanos);
    count = actors + 1;
  }

  @Benchmark
  public PnCounter mergeOneEntry() {
    return state.merge(news);
  }

  @Benchmark
  public PnCounter mergeAState() {
    return news.merge(state);
  }

  @Benchmark
  public byte[] encodeAState() {
    return Codec.encode(new Frame(THERE, new Message.State(state)));
  }

  @Benchmark
  public void decodeAState(Blackhole hole) {
    decoder.feed(page, 0, page.length, hole::consume);
  }

  /// A peer pushes what somebody has just counted.
  @Benchmark
  public List<Effect> hearNews() {
    nowNanos += STEP_NANOS;
    var entry = PnCounter.of(speaker, new Tally(++count, 1));
    return node.step(new Event.FrameReceived(THERE, new Message.Delta(entry)), nowNanos);
  }
}
