package hearsay.journal.file;

import hearsay.base.text.Texts;
import tools.jackson.databind.DatabindContext;

/// A limit on the estimated heap used to load one file. Limiting the file size is not enough,
/// because compression and delta encoding let a small file expand enormously in memory.
public final class MemoryBudget {
  private static final Texts TEXTS = Texts.of(MemoryBudget.class);

  private static final long MEBIBYTE = 1 << 20;

  private static final long VALUE_BYTES = 24;

  private final long maxBytes;
  private long bytes;

  public MemoryBudget(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  static MemoryBudget of(DatabindContext context) {
    return (MemoryBudget) context.getAttribute(MemoryBudget.class);
  }

  /// Charges the estimated heap size of a parsed JSON line to this budget.
  public void charge(String line) {
    charge(bytes(line));
  }

  /// Refunds the bytes that were charged for a line or a part of it, after its parsed values have
  /// been discarded.
  void refund(String line) {
    bytes -= bytes(line);
  }

  private static long bytes(String line) {
    long marks = line.chars().filter(c -> c == ',' || c == '[' || c == '{').count();
    return VALUE_BYTES * marks + line.length();
  }

  /// Charges bytes to this budget, and throws [MalformedValueException] if the budget is exceeded.
  public void charge(long moreBytes) {
    bytes += moreBytes;
    if (bytes > maxBytes || bytes < 0) {
      throw new MalformedValueException(TEXTS.get("memory", maxBytes / MEBIBYTE));
    }
  }
}
