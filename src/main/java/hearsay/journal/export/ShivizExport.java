package hearsay.journal.export;

import hearsay.base.text.Printable;
import hearsay.journal.causality.VectorClocks;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import hearsay.journal.file.RecordingJson;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.text.EventText;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The export for ShiViz (Beschastnikh et al., "Visualizing distributed system executions", 2020).
///
/// The file starts with the parser expression and an empty execution delimiter. Each event has a
/// line of text and a line with its host and vector clock. A restarted node keeps its host name.
/// Link cuts, message losses and pauses are omitted. Vector clocks start at the beginning of the
/// exported range, so messages sent before the range add no happens-before edges.
public final class ShivizExport {
  /// ShiViz's default parser expression.
  public static final String EXPRESSION = "(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})";

  /// The characters that ShiViz treats as whitespace.
  private static final Pattern SPACES = Pattern.compile("[\\p{Cntrl}\\p{Z}\\x{85}\\x{FEFF}]+");

  private final VectorClocks clocks = new VectorClocks();
  private final Map<String, String> hosts = new HashMap<>();
  private final Set<String> taken = new HashSet<>();

  /// The final snapshot, which provides the display names of external nodes.
  private final ClusterSnapshot last;

  private ShivizExport(ClusterSnapshot last) {
    this.last = last;
  }

  static void write(ExportRange range, Appendable out) throws IOException {
    var log = new ShivizExport(range.journal().latest());
    out.append(EXPRESSION).append("\n\n");
    range.forEach(entry -> {
      if (isNodeEvent(entry.event())) {
        var stamped = log.clocks.take(entry);
        if (stamped.isPresent()) {
          out.append(log.text(stamped.get()));
        }
      }
    });
  }

  private static boolean isNodeEvent(JournalEvent event) {
    return switch (event) {
      case JournalEvent.NodeStarted _,
          JournalEvent.NodeCrashed _,
          JournalEvent.NodeFailed _,
          JournalEvent.DiskErased _,
          JournalEvent.NodeRemoved _,
          JournalEvent.OperationsApplied _,
          JournalEvent.OperationsRefused _,
          JournalEvent.OperationsInDoubt _,
          JournalEvent.RequestStarted _,
          JournalEvent.RequestEnded _,
          JournalEvent.ActorRenewed _,
          JournalEvent.FrameSent _,
          JournalEvent.FrameDelivered _ ->
          true;
      case JournalEvent.ClusterEvent _,
          JournalEvent.NodeEvent _,
          JournalEvent.OperationEvent _,
          JournalEvent.FrameEvent _,
          JournalEvent.LinkEvent _,
          JournalEvent.GossipEvent _,
          JournalEvent.DiscoveryEvent _ ->
          false;
    };
  }

  private String text(VectorClocks.Stamped stamped) {
    return describe(stamped.entry())
        + '\n'
        + host(stamped.host())
        + ' '
        + clock(stamped.clock())
        + '\n';
  }

  /// Describes the entry in one line. The line contains no braces, because ShiViz would parse text
  /// in braces as a vector clock.
  private String describe(JournalEntry entry) {
    return Printable.line(EventText.lineWithIds(entry, () -> last))
        .replace('{', '(')
        .replace('}', ')');
  }

  private String clock(Map<String, Long> clock) {
    var byHost = new TreeMap<String, Long>();
    clock.forEach((node, count) -> byHost.put(host(node), count));
    return RecordingJson.MAPPER.writeValueAsString(byHost);
  }

  private String host(String node) {
    return hosts.computeIfAbsent(
        node,
        name -> {
          var plain =
              Printable.line(
                  SPACES
                      .matcher(NodeNames.isAddress(name) ? last.displayName(name) : name)
                      .replaceAll("_"));
          var host = plain;
          for (int copy = 2; !taken.add(host); copy++) {
            host = plain + "_" + copy;
          }
          return host;
        });
  }
}
