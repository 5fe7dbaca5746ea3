package hearsay.journal.importer;

import hearsay.journal.RowOrder;
import hearsay.journal.event.NodeNames;
import hearsay.journal.file.Recording;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// A layout for Maelstrom runs that separates servers from clients.
final class MaelstromLayout {
  private static final double CENTRE = 0.5;
  private static final double RADIUS_X = 0.24;
  private static final double RADIUS_Y = 0.4;
  private static final double MARGIN = 0.06;

  /// The maximum number of servers in the ring. Runs with more servers use the default layout.
  private static final int MAX_RING = 10;

  private final List<String> servers = new ArrayList<>();
  private final List<String> clients = new ArrayList<>();
  private final Map<String, String> serverOfClient = new HashMap<>();

  MaelstromLayout(List<TraceEvent> events) {
    events.stream()
        .flatMap(event -> Stream.of(event.node(), event.peer()))
        .distinct()
        .sorted(NodeNames.ORDER)
        .forEach(node -> (MaelstromLog.isClient(node) ? clients : servers).add(node));
    events.forEach(event -> serverOfClient.putIfAbsent(event.node(), event.peer()));
  }

  RowOrder rows() {
    return new RowOrder(
        Stream.concat(servers.stream(), clients.stream()).toList(), Set.of(), Set.of());
  }

  /// Places the servers in a ring, and the clients in columns to the left and right of the ring.
  Map<String, Recording.Position> places() {
    var places = new HashMap<String, Recording.Position>();
    if (clients.isEmpty() || servers.size() > MAX_RING || clients.size() > 2 * MAX_RING) {
      return places;
    }
    for (int i = 0; i < servers.size(); i++) {
      double angle = Math.TAU * i / servers.size();
      places.put(
          servers.get(i),
          new Recording.Position(
              CENTRE + RADIUS_X * Math.sin(angle), CENTRE - RADIUS_Y * Math.cos(angle)));
    }
    var clockwise = new ArrayList<>(clients);
    clockwise.sort(Comparator.comparingInt(client -> servers.indexOf(serverOfClient.get(client))));
    Collections.rotate(clockwise, -clients.size() / (2 * Math.max(1, servers.size())));
    int rows = Math.ceilDiv(clients.size(), 2);
    for (int i = 0; i < clockwise.size(); i++) {
      double y = (i % rows + CENTRE) / rows;
      places.put(
          clockwise.get(i),
          i < rows ? new Recording.Position(1 - MARGIN, y) : new Recording.Position(MARGIN, 1 - y));
    }
    return places;
  }
}
