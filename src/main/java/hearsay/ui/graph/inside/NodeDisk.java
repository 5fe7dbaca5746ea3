package hearsay.ui.graph.inside;

import static java.util.stream.Collectors.joining;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.journal.description.Entry;
import hearsay.journal.description.NumberText;
import hearsay.journal.description.Replicas;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The lower box of an opened card: the records of the log, or a note in their place.
///
/// @param status for example "log: 4 writes"
/// @param older the number of records before `cells`
/// @param marked the index of the cell that is new or is being replayed; else -1
/// @param note lines of text, which are drawn where the cells leave room
public record NodeDisk(
    String status, Tone tone, long older, List<Cell> cells, int marked, List<String> note) {
  static final Texts NODE = Texts.of(NodeDisk.class, "node");

  /// The most entries that a cell shows of one record.
  private static final int MAX_PARTS = 3;

  public NodeDisk {
    cells = List.copyOf(cells);
    note = List.copyOf(note);
  }

  /// How loud the box is.
  public enum Tone {
    PLAIN,
    /// The cells after the marked one have not been read yet.
    REPLAYING,
    WARNING
  }

  /// One record: a versioned counter, entries of a PN-counter, or the value in a snapshot.
  public record Cell(List<Part> parts, boolean isSnapshot) {
    static Cell of(LogFile.Stored record, Replicas replicas) {
      var value = NumberText.of(record.content().value());
      var parts =
          switch (record.content()) {
            case VersionedCounter it ->
                List.of(new Part(value, "v" + NumberText.of(it.version()), Part.PLAIN));
            case PnCounter it when !record.isSnapshot() && !it.isEmpty() ->
                parts(replicas.entries(it));
            case PnCounter _, CustomCounterState _ ->
                List.of(new Part(record.isSnapshot() ? value : "–", "", Part.PLAIN));
          };
      return new Cell(parts, record.isSnapshot());
    }

    private static List<Part> parts(List<Entry> entries) {
      int shown = entries.size() > MAX_PARTS ? MAX_PARTS - 1 : entries.size();
      var parts = new ArrayList<Part>();
      for (var entry : entries.subList(0, shown)) {
        var cell = entry.cell();
        parts.add(new Part(cell.figure(), cell.label(), entry.colour()));
      }
      if (shown < entries.size()) {
        parts.add(new Part("…", "+" + (entries.size() - shown), Part.PLAIN));
      }
      return List.copyOf(parts);
    }

    String text() {
      var content =
          parts.stream().map(it -> (it.label + " " + it.figure).strip()).collect(joining(" "));
      return isSnapshot ? NODE.get("snapshot") + " " + content : content;
    }
  }

  /// A number and what it belongs to.
  ///
  /// @param colour the index of a node's colour, or [#PLAIN]
  public record Part(String figure, String label, int colour) {
    static final int PLAIN = -1;
  }

  static NodeDisk withoutCells(String status, Tone tone, String... note) {
    return new NodeDisk(status, tone, 0, List.of(), -1, List.of(note));
  }

  String text() {
    return Stream.of(
            status, cells.stream().map(Cell::text).collect(joining("; ")), String.join(" ", note))
        .filter(part -> !part.isEmpty())
        .collect(joining(", ", NODE.get("disk") + ": ", ""));
  }
}
