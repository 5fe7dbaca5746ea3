package hearsay.verify.conformance;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.Rule;
import hearsay.engine.net.http.HttpCaller;
import hearsay.engine.net.tls.TlsRejection;
import hearsay.verify.conformance.CaseResult.Outcome;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/// Runs the conformance cases. The independent cases run first, in parallel. The cases that inspect
/// the node's whole state run afterwards. Updates sent by the suite remain in the tested node's
/// state.
public final class ConformanceSuite {
  private static final Texts TEXTS = Texts.of(ConformanceSuite.class);

  private static final int PARALLELISM = 8;

  private final NodeUnderTest target;
  private final InetAddress own;
  private final HttpCaller caller;
  private final SilenceDetector silence;

  /// Random number included in this run's replica IDs to keep repeated runs independent.
  private final long run = ThreadLocalRandom.current().nextLong(1L << 32);

  private ConformanceSuite(NodeUnderTest target, InetAddress own) {
    this.target = target;
    this.own = own;
    this.silence = new SilenceDetector(target, own);
    this.caller = new HttpCaller(Thread::startVirtualThread, target.identity());
  }

  static List<Case> cases(Rule rule) {
    var common =
        Stream.of(
            FramingCases.all(),
            StreamCases.all(),
            MalformedInputCases.common(),
            LivenessCases.all(),
            DiscoveryCases.common(),
            RestartCases.common());
    var own =
        switch (rule.type()) {
          case PN ->
              Stream.of(
                  PnFrameCases.all(),
                  PnMergeCases.all(),
                  DigestCases.all(),
                  PagingCases.all(),
                  MalformedInputCases.entries(),
                  MalformedInputCases.queries(),
                  DiscoveryCases.pn(),
                  RestartCases.pn());
          case VERSIONED -> Stream.of(VersionedCases.all());
          case CART, CUSTOM_COUNTER -> throw Feature.EXTERNAL_NODES.refused();
        };
    return Stream.concat(common, own)
        .flatMap(List::stream)
        .sorted((one, other) -> one.topic().compareTo(other.topic()))
        .toList();
  }

  /// Runs the cases whose topic, ID or title matches the filter.
  ///
  /// @throws IOException if the node cannot be reached
  public static ConformanceReport run(NodeUnderTest target, Predicate<String> isWanted)
      throws IOException, InterruptedException {
    var wanted =
        cases(target.rule()).stream()
            .filter(each ->
                Stream.of(each.topic().title(), each.id(), CaseTitles.of(each.id()))
                    .anyMatch(isWanted))
            .toList();
    return new ConformanceSuite(target, ownAddress(target)).run(wanted);
  }

  private static InetAddress ownAddress(NodeUnderTest target) throws IOException {
    var node = target.address();
    try (var connection = new TestConnection(node, target, new Transcript())) {
      return connection.ownAddress();
    } catch (TestConnection.HandshakeTimeoutException e) {
      throw new IOException(TEXTS.get("silent.handshake", node), e);
    } catch (SocketTimeoutException e) {
      throw new IOException("Cannot connect to " + node + " in time. " + TEXTS.get("timeout"), e);
    } catch (SSLException e) {
      throw new IOException(node + " cannot be checked: " + TlsRejection.of(e).detail(), e);
    } catch (IOException e) {
      throw new IOException("Cannot connect to " + node + ": " + e.getMessage(), e);
    }
  }

  private ConformanceReport run(List<Case> wanted) throws InterruptedException {
    var results = new ArrayList<CaseResult>();
    boolean isOneByOne = !target.isPn();
    // Virtual threads are not preempted, so cases that load a library would stall all the others.
    var threads = Thread.ofPlatform().name("hearsay-check-node").daemon().factory();
    try (var together = Executors.newFixedThreadPool(PARALLELISM, threads);
        var alone = Executors.newSingleThreadExecutor(threads)) {
      var underWay = new ArrayList<Future<CaseResult>>();
      for (int i = 0; i < wanted.size(); i++) {
        var each = wanted.get(i);
        int number = i;
        if (!each.topic().isExclusive() && !each.equals(LivenessCases.BURST)) {
          underWay.add((isOneByOne ? alone : together).submit(() -> runCase(each, number)));
        }
      }
      for (var each : underWay) {
        results.add(result(each));
      }
      // The burst runs alone, because it would use up the time of the other cases.
      if (wanted.contains(LivenessCases.BURST)) {
        results.add(runCase(LivenessCases.BURST, wanted.indexOf(LivenessCases.BURST)));
      }
      for (int i = 0; i < wanted.size(); i++) {
        if (wanted.get(i).topic().isExclusive()) {
          results.add(runCase(wanted.get(i), i));
        }
      }
    }
    results.sort((one, other) -> one.topic().compareTo(other.topic()));
    return new ConformanceReport(
        target.address().toString(), results, silence.isSilent() ? stopReason() : null);
  }

  private String stopReason() {
    return TEXTS.get("silent", target.address());
  }

  /// Returns whether the topic's cases are certain to fail against a node that never replies.
  private boolean needsAnswer(CaseTopic topic) {
    return topic != CaseTopic.DISCOVERY
        && topic != CaseTopic.OPTIONAL
        && (topic != CaseTopic.RESTART || target.restart() != null);
  }

  private static CaseResult result(Future<CaseResult> judged) throws InterruptedException {
    try {
      return judged.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    }
  }

  private CaseResult runCase(Case each, int number) throws InterruptedException {
    if (needsAnswer(each.topic()) && silence.confirmSilence()) {
      return new CaseResult(
          each.topic(), each.id(), each.rule().text(), Outcome.FAILED, stopReason(), List.of(), 0);
    }
    long startNanos = System.nanoTime();
    var transcript = new Transcript(silence::recordAnswer);
    var outcome = Outcome.PASSED;
    var text = "";
    var prefix = "check-%08x-%03d".formatted(run, number);
    try (var context = new CaseContext(target, own, prefix, run, transcript, caller)) {
      each.check().on(context);
    } catch (CaseSkippedException e) {
      outcome = Outcome.SKIPPED;
      text = String.valueOf(e.getMessage());
    } catch (CaseFailedException e) {
      outcome = Outcome.FAILED;
      text = String.valueOf(e.getMessage());
    } catch (SocketTimeoutException | TestConnection.HandshakeTimeoutException e) {
      outcome = Outcome.FAILED;
      text = "The node did not accept a connection in time. " + TEXTS.get("timeout");
    } catch (ConnectException e) {
      outcome = Outcome.FAILED;
      text = "The node no longer accepts connections and may have crashed: " + e.getMessage();
    } catch (IOException e) {
      outcome = Outcome.FAILED;
      text = "The node closed a connection that carried only valid frames: " + e.getMessage();
    }
    return new CaseResult(
        each.topic(),
        each.id(),
        each.rule().text(),
        outcome,
        text,
        transcript.entries(),
        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
  }
}
