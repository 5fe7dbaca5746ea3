package hearsay.journal.event;

import hearsay.base.text.Detail;

/// Translations of the `Detail` messages and topology names that a journal stores.
public final class StoredText {
  /// The stored topology name of an imported trace.
  public static final String TRACE_TOPOLOGY = "as in the trace";

  private StoredText() {}

  public static String translate(Detail detail) {
    return detail.text();
  }

  /// Translates a stored topology name into the current language. Other text is returned unchanged.
  public static String translate(String topology) {
    var key = "topology." + (topology.equals(TRACE_TOPOLOGY) ? "trace" : topology);
    return !topology.equals("trace") && Detail.isKnown(key) ? Detail.of(key).text() : topology;
  }
}
