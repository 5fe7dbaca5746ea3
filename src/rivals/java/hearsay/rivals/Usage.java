package hearsay.rivals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// What processes take of the machine, as the system tells it. NaN where it does not.
final class Usage {
  private static final Pattern RESIDENT = Pattern.compile("VmRSS:\\s*(\\d+) kB");
  private static final Pattern SOCKET = Pattern.compile("pid=(\\d+),.*?\\n.*?bytes_sent:(\\d+)");

  private Usage() {}

  /// Per process.
  static double residentMebibytes(List<NodeProcess> nodes) {
    return nodes.stream()
        .mapToDouble(node -> {
          try {
            var status = Files.readString(Path.of("/proc", "" + node.pid(), "status"));
            return firstNumber(RESIDENT, status) / 1024;
          } catch (IOException e) {
            return Double.NaN;
          }
        })
        .average()
        .orElse(Double.NaN);
  }

  private static double firstNumber(Pattern pattern, String text) {
    var found = pattern.matcher(text);
    return found.find() ? Double.parseDouble(found.group(1)) : Double.NaN;
  }

  /// Of all processes together, since they began.
  static double cpuMillis(List<NodeProcess> nodes) {
    return nodes.stream().mapToLong(node -> node.cpu().toMillis()).sum();
  }

  /// All that was written to the TCP connections that are open now, without the headers of packets.
  static double bytesSent(List<NodeProcess> nodes) throws InterruptedException {
    var pids = nodes.stream().map(node -> String.valueOf(node.pid())).toList();
    try {
      var process = new ProcessBuilder("ss", "-tinpH").start();
      var sockets = SOCKET.matcher(new String(process.getInputStream().readAllBytes()));
      process.waitFor();
      var bytes = 0.0;
      while (sockets.find()) {
        bytes += pids.contains(sockets.group(1)) ? Double.parseDouble(sockets.group(2)) : 0;
      }
      return bytes;
    } catch (IOException e) {
      return Double.NaN;
    }
  }
}
