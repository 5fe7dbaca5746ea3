package hearsay.journal.file;

import hearsay.journal.snapshot.ClusterSnapshot;

/// The line types of a recording, each identified by the name of its first field.
final class RecordingLine {

  static final String STATE = "state";

  static final String BASE = "base";
  static final String ENTRY = "position";
  static final String END = "end";

  private RecordingLine() {}

  /// The header fields that every format version has.
  record Kind(String hearsay, int version) {}

  /// The line that holds the cluster's state before the first recorded entry.
  record Base(ClusterSnapshot base) {}

  /// A recording's last line, which holds the entry count. A file without this line is truncated.
  record End(int end) {}
}
