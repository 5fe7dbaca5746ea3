package hearsay.cli.server;

import hearsay.cli.option.ListenAddress;
import hearsay.cli.option.TlsOptions;
import hearsay.cli.support.StopSignal;
import hearsay.cli.support.Usage;
import hearsay.engine.net.discovery.DiscoveryServer;
import hearsay.engine.net.http.AccessPolicy;
import hearsay.engine.net.http.HttpSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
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

/// `hearsay discovery`: runs a discovery server.
@Command(name = "discovery")
public final class DiscoveryCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Option(names = "--listen", required = true, paramLabel = "HOST:PORT")
  private ListenAddress listen;

  @Option(names = "--ttl", paramLabel = "TIME", defaultValue = "5s")
  private Duration ttl;

  @Option(names = "--known-as", split = ",", paramLabel = "NAME")
  private Set<String> knownAs = Set.of();

  @ArgGroup(exclusive = false)
  private @Nullable TlsOptions tls;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (ttl.compareTo(DiscoveryServer.MIN_TTL) < 0) {
      throw Usage.error(spec, "ttl.short", DiscoveryServer.MIN_TTL.toMillis());
    }
    var out = spec.commandLine().getOut();
    var names = new HashSet<>(knownAs);
    names.addAll(listen.alsoKnownAs());
    var access = new AccessPolicy(TlsOptions.open(tls), null);
    var settings = HttpSettings.DEFAULT.withAlsoKnownAs(names).withAccess(access);
    var server = DiscoveryServer.start(listen.toSocketAddress(), ttl, settings);
    StopSignal.exitWith(() -> {
      server.close();
      out.println("discovery stopped");
      return ExitCode.OK;
    });
    out.println("discovery on " + server.url());
    new CountDownLatch(1).await(); // until the process ends
    return ExitCode.OK;
  }
}
