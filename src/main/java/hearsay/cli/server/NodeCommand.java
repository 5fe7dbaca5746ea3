package hearsay.cli.server;

import hearsay.base.text.Printable;
import hearsay.cli.option.CommandFiles;
import hearsay.cli.option.EnumConverters;
import hearsay.cli.option.ListenAddress;
import hearsay.cli.option.OutputPath;
import hearsay.cli.option.TlsOptions;
import hearsay.cli.support.StopSignal;
import hearsay.cli.support.Usage;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Rule;
import hearsay.engine.net.discovery.DnsClient;
import hearsay.engine.net.discovery.DnsName;
import hearsay.engine.net.http.BearerToken;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.peer.Loopback;
import hearsay.engine.node.quorum.ReplicaSet;
import hearsay.engine.protocol.Introduction;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.server.StandaloneNode;
import hearsay.engine.server.StandaloneSettings;
import hearsay.engine.wal.WriteAheadLog;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `hearsay node`: runs a standalone node.
@Command(name = "node")
public final class NodeCommand implements Callable<Integer>, CommandFiles.User {
  private static final int MAX_FANOUT = 4_096;

  @Spec private CommandSpec spec;

  @Option(names = "--listen", required = true, paramLabel = "HOST:PORT")
  private ListenAddress listen;

  @Option(names = "--advertise", paramLabel = "HOST:PORT")
  private @Nullable ListenAddress advertise;

  @Option(names = "--peers", split = ",", paramLabel = "HOST:PORT")
  private List<PeerAddress> peers = List.of();

  @Option(names = "--replicas", split = ",", paramLabel = "HOST:PORT")
  private List<PeerAddress> replicas = List.of();

  @Option(names = "--discovery", paramLabel = "URL")
  private @Nullable URI discovery;

  @Option(names = "--dns", paramLabel = "NAME[:PORT]")
  private @Nullable DnsName dns;

  @Option(names = "--cluster", paramLabel = "NAME")
  private @Nullable String cluster;

  @ArgGroup(exclusive = false)
  private @Nullable TlsOptions tls;

  @Option(names = "--http", paramLabel = "HOST:PORT")
  private @Nullable ListenAddress http;

  @Option(names = "--token-file", paramLabel = "FILE")
  private @Nullable Path tokenFile;

  @Option(names = "--data-dir", paramLabel = "DIR", converter = OutputPath.ToFolder.class)
  private @Nullable Path dataDirectory;

  @Option(names = "--repair")
  private boolean isRepairing;

  @Option(names = "--rule", paramLabel = "RULE", converter = EnumConverters.CounterOnly.class)
  private Rule rule = Rule.PN;

  @Option(names = "--bug", paramLabel = "NAME")
  private InjectedBug bug = InjectedBug.NONE;

  @Option(names = "--sync-interval", paramLabel = "TIME", defaultValue = "200ms")
  private Duration syncInterval;

  @Option(names = "--fanout", paramLabel = "N", defaultValue = "3")
  private int fanout;

  @Option(names = "--max-sync-peers", paramLabel = "N", defaultValue = "2")
  private int maxSyncPeers;

  @Option(names = "--name", paramLabel = "NAME")
  private @Nullable String name;

  @Override
  public void declare(CommandFiles files) {
    files.reads(tokenFile);
    if (tls != null) {
      tls.declare(files);
    }
    files.writesInto(dataDirectory, WriteAheadLog.FILE_NAMES);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    DnsClient.shortenDnsCache();
    validate();
    var out = spec.commandLine().getOut();
    var node =
        StandaloneNode.start(
            settings(), ReplicaSet.of(replicas), line -> out.println(Printable.line(line)));
    var stop = StopSignal.exitWith(() -> stop(node, out));
    try {
      node.awaitEnd();
      new CountDownLatch(1).await(); // the shutdown hook ends the process
      return ExitCode.OK;
    } catch (IllegalStateException e) {
      stop.run();
      node.close();
      throw e;
    }
  }

  private static int stop(StandaloneNode node, PrintWriter out) {
    node.close();
    if (node.hasStoppedCleanly()) {
      out.println("node stopped");
      return ExitCode.OK;
    }
    out.println("node stopped, but its final snapshot could not be written");
    return ExitCode.SOFTWARE;
  }

  private StandaloneSettings settings() throws IOException {
    var advertised = advertise == null ? listen : advertise;
    return new StandaloneSettings(
        name,
        listen.host(),
        listen.port(),
        advertised.host(),
        advertised.port(),
        cluster == null ? "" : cluster,
        rule,
        syncInterval.toNanos(),
        fanout,
        maxSyncPeers,
        TlsOptions.open(tls),
        peers,
        discovery,
        dns,
        http == null ? null : http.toSocketAddress(),
        http == null ? Set.of() : http.alsoKnownAs(),
        tokenFile == null ? null : BearerToken.read(tokenFile),
        dataDirectory,
        isRepairing,
        bug);
  }

  private void validate() {
    check(!listen.isWildcard() || advertise != null, "listen.wildcard", listen.host());
    check(advertise == null || !advertise.isWildcard(), "advertise.wildcard");
    check(tokenFile == null || http != null, "token.http");
    Usage.checkRange(spec, "--fanout", 1, MAX_FANOUT, fanout);
    Usage.checkRange(spec, "--max-sync-peers", 1, MAX_FANOUT, maxSyncPeers);
    check(name == null || isName(name), "name.invisible", "--name", ActorId.MAX_NAME_BYTES);
    check(
        cluster == null || Introduction.isName(cluster),
        "name.invisible",
        "--cluster",
        Introduction.MAX_NAME_BYTES);
    check(bug == InjectedBug.NONE || rule.supportsInjectedBugs(), "mistake.rule");
    check(bug != InjectedBug.EARLY_ACK || dataDirectory != null, "mistake.haste");
    check(bug.appliesTo(rule, dataDirectory != null), "mistake.unlogged", bug.keyword());
    check(!isRepairing || dataDirectory != null, "repair.log");
    check(dataDirectory == null || name != null || listen.port() != 0, "directory.name");
    if (!replicas.isEmpty()) {
      validateReplicas();
    }
  }

  private void validateReplicas() {
    check(rule.supportsQuorums(), "replicas.rule");
    var advertised = advertise == null ? listen : advertise;
    int port = advertised.port() == 0 ? listen.port() : advertised.port();
    check(port != 0, "replicas.port");
    var own = new PeerAddress(advertised.host(), port);
    check(ReplicaSet.of(replicas).contains(own), "replicas.own", own);
    for (var replica : replicas) {
      check(
          !Loopback.isLoopback(own) || Loopback.isLoopback(replica), "replicas.loopback", replica);
    }
  }

  private static boolean isName(String text) {
    var bytes = text.getBytes(StandardCharsets.UTF_8).length;
    return !text.isBlank() && bytes <= ActorId.MAX_NAME_BYTES && Printable.isPlain(text);
  }

  private void check(boolean holds, String key, Object... parts) {
    if (!holds) {
      throw Usage.error(spec, key, parts);
    }
  }
}
