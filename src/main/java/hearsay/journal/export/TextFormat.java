package hearsay.journal.export;

import hearsay.base.file.AtomicFile;
import hearsay.base.text.Language;
import hearsay.journal.Journal;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.DoubleConsumer;

/// A text export format. Exports are always in English, because programs parse them.
public enum TextFormat {
  /// The value of each node over time; see [CsvExport].
  CSV("csv"),
  /// Every event, one JSON object per line; see [JsonLinesExport].
  JSONL("jsonl"),
  /// A log with vector clocks for ShiViz; see [ShivizExport].
  SHIVIZ("log"),
  /// The graph of one snapshot, for Graphviz; see [GraphExport].
  DOT("dot"),
  /// The graph of one snapshot, for Gephi, yEd, Cytoscape and others.
  GRAPHML("graphml");

  private final String extension;

  TextFormat(String extension) {
    this.extension = extension;
  }

  /// Returns the file extension without the dot.
  public String extension() {
    return extension;
  }

  /// Whether this format exports only the cluster's state at the end of the requested range.
  public boolean isSnapshot() {
    return this == DOT || this == GRAPHML;
  }

  /// Exports the retained journal entries between two positions. Entries appended during the call
  /// are ignored. Progress is reported from 0 to 1.
  ///
  /// @throws IOException if writing fails or the thread is interrupted
  public void write(Journal journal, long from, long to, Appendable out, DoubleConsumer progress)
      throws IOException {
    var range = ExportRange.of(journal.recordedUntil(journal.end()), from, to, progress);
    Language.inEnglish(() -> {
      switch (this) {
        case CSV -> CsvExport.write(range, out);
        case JSONL -> JsonLinesExport.write(range, out);
        case SHIVIZ -> ShivizExport.write(range, out);
        case DOT -> GraphExport.dot(range.journal().snapshotAt(range.to()), out);
        case GRAPHML -> GraphExport.graphml(range.journal().snapshotAt(range.to()), out);
      }
      return out;
    });
    progress.accept(1);
  }

  /// Exports atomically to a UTF-8 file. Unpaired surrogates become question marks.
  ///
  /// @throws IOException with a user-facing message; an existing file is left unchanged
  public void save(Journal journal, long from, long to, Path file, DoubleConsumer progress)
      throws IOException {
    AtomicFile.write(
        file,
        bytes -> {
          var writer = new BufferedWriter(new OutputStreamWriter(bytes, StandardCharsets.UTF_8));
          write(journal, from, to, writer, progress);
          writer.flush();
        });
  }
}
