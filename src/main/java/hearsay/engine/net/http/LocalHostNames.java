package hearsay.engine.net.http;

import hearsay.base.platform.OperatingSystem;
import hearsay.engine.net.tls.PeerNames;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The host names of this machine's addresses. The names come from reverse DNS and the hosts file,
/// because an attacker who uses DNS rebinding controls neither source. Thread-safe.
final class LocalHostNames {
  private static final Path HOSTS_FILE =
      OperatingSystem.WINDOWS.isCurrent()
          ? Path.of(System.getenv().getOrDefault("SystemRoot", "C:/Windows"))
              .resolve("System32/drivers/etc/hosts")
          : Path.of("/etc/hosts");

  private final Path hostsFile;

  /// The host names of each local address, cached because a reverse DNS lookup can take seconds.
  private final Map<InetAddress, Set<String>> names = new ConcurrentHashMap<>();

  LocalHostNames() {
    this(HOSTS_FILE);
  }

  LocalHostNames(Path hostsFile) {
    this.hostsFile = hostsFile;
  }

  Set<String> of(InetAddress address) {
    return names.computeIfAbsent(address, this::find);
  }

  private Set<String> find(InetAddress address) {
    var found = new HashSet<String>();
    found.add(address.getCanonicalHostName().toLowerCase(Locale.ROOT));
    try {
      for (var line : Files.readAllLines(hostsFile, StandardCharsets.ISO_8859_1)) {
        var words = line.replaceFirst("#.*", "").strip().toLowerCase(Locale.ROOT).split("\\s+");
        if (PeerNames.literal(words[0]).filter(address::equals).isPresent()) {
          found.addAll(List.of(words));
        }
      }
    } catch (IOException e) {
      // The hosts file is optional.
    }
    return found;
  }
}
