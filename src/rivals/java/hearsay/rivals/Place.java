package hearsay.rivals;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Which of the nodes one is.
///
/// @param index from 0
/// @param ports of all nodes, in their order
/// @param directory for what it keeps on disk, its own
/// @param mayStartInOrder whether it may wait for the first node, because start-up is not measured
record Place(int index, List<Integer> ports, Path directory, boolean mayStartInOrder) {
  static final String HOST = "127.0.0.1";

  Place {
    ports = List.copyOf(ports);
  }

  /// As the arguments of a process.
  List<String> toArguments() {
    var numbers = Stream.concat(Stream.of(index), ports.stream()).map(String::valueOf);
    return Stream.concat(Stream.of(directory.toString(), String.valueOf(mayStartInOrder)), numbers)
        .toList();
  }

  static Place of(List<String> arguments) {
    var ports = arguments.subList(3, arguments.size()).stream().map(Integer::valueOf).toList();
    return new Place(
        Integer.parseInt(arguments.get(2)),
        ports,
        Path.of(arguments.get(0)),
        Boolean.parseBoolean(arguments.get(1)));
  }

  /// So many that nobody listens on now.
  static List<Integer> freePorts(int count) throws IOException {
    var held = new ArrayList<ServerSocket>();
    try {
      for (var i = 0; i < count; i++) {
        held.add(new ServerSocket(0, 1, InetAddress.getByName(HOST)));
      }
      return held.stream().map(ServerSocket::getLocalPort).toList();
    } finally {
      for (var socket : held) {
        socket.close();
      }
    }
  }

  int size() {
    return ports.size();
  }

  int port() {
    return ports.get(index);
  }

  /// `host:port` of all nodes.
  List<String> addresses() {
    return ports.stream().map(port -> HOST + ":" + port).toList();
  }
}
