package hearsay.bench;

/// What a figure counts.
enum Unit {
  MILLIS("ms"),
  PER_SECOND("/s"),
  MEBIBYTES("MiB"),
  CPU_MILLIS_PER_SECOND("ms/s"),
  ENTRIES_PER_DIFFERENCE("entries"),
  FRAMES_PER_SECOND("fps"),
  RATIO("times");

  private final String symbol;

  Unit(String symbol) {
    this.symbol = symbol;
  }

  String symbol() {
    return symbol;
  }
}
