package hearsay.cli.option;

import hearsay.engine.net.tls.Identity;
import hearsay.engine.net.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The three TLS options, which must be given together.
public final class TlsOptions implements CommandFiles.User {
  @Option(names = "--tls-cert", required = true, paramLabel = "FILE")
  private Path certificate;

  @Option(names = "--tls-key", required = true, paramLabel = "FILE")
  private Path key;

  @Option(names = "--tls-ca", required = true, paramLabel = "FILE")
  private Path authority;

  @Override
  public void declare(CommandFiles files) {
    files.reads(certificate);
    files.reads(key);
    files.reads(authority);
  }

  /// Loads the TLS identity, or returns null if the options were not given.
  public static @Nullable Identity open(@Nullable TlsOptions options) throws IOException {
    return options == null
        ? null
        : Identity.open(new TlsFiles(options.certificate, options.key, options.authority));
  }
}
