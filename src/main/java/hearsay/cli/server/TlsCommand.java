package hearsay.cli.server;

import hearsay.base.file.AtomicFile;
import hearsay.cli.option.OutputPath;
import hearsay.cli.support.CommandTexts;
import hearsay.cli.support.Usage;
import hearsay.engine.net.tls.CertificateAuthority;
import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `hearsay tls`: the parent of the certificate commands.
@Command(name = "tls", subcommands = TlsCommand.New.class)
public final class TlsCommand {
  /// `hearsay tls new`: creates a CA and node certificates for a classroom or a test.
  @Command(name = "new")
  static final class New implements Callable<Integer> {
    private static final int MAX_DAYS = 10_000;

    /// Matches characters that may occur in a host name but are not portable in file names.
    private static final String UNSAFE_CHARS = "[*:]";

    @Spec private CommandSpec spec;

    @Parameters(
        paramLabel = "DIR",
        descriptionKey = "directory",
        converter = OutputPath.ToFolder.class)
    private Path directory;

    @Option(names = "--names", required = true, split = ",", paramLabel = "NAME")
    private List<String> names;

    @Option(names = "--days", paramLabel = "N", defaultValue = "365")
    private int days;

    @Override
    public Integer call() throws IOException {
      Usage.checkRange(spec, "--days", 1, MAX_DAYS, days);
      var homes = new LinkedHashMap<String, Path>();
      for (var name : names) {
        if (!PeerAddress.isHost(name.startsWith("*.") ? name.substring(2) : name)) {
          throw Usage.error(spec, "tls.host", name);
        }
        homes.put(name, directory.resolve(name.replaceAll(UNSAFE_CHARS, "_")));
      }
      for (var home : homes.values()) {
        if (Files.exists(home)) {
          throw new IOException(CommandTexts.get("tls.taken", home));
        }
      }
      var authority = authority();
      for (var home : homes.entrySet()) {
        makeDirectory(home.getValue());
        authority.issue(List.of(home.getKey()), Duration.ofDays(days)).write(home.getValue());
        spec.commandLine().getOut().println(home.getValue());
      }
      return ExitCode.OK;
    }

    private CertificateAuthority authority() throws IOException {
      if (Files.exists(directory.resolve("ca.crt"))) {
        return CertificateAuthority.read(directory);
      }
      makeDirectory(directory);
      var fresh = CertificateAuthority.create(Duration.ofDays(MAX_DAYS));
      fresh.write(directory);
      return fresh;
    }

    private static void makeDirectory(Path wanted) throws IOException {
      try {
        Files.createDirectories(wanted);
      } catch (IOException e) {
        throw new IOException(CommandTexts.get("tls.unmade", wanted, AtomicFile.reason(e)), e);
      }
    }
  }
}
