package hearsay.cli.support;

import java.io.PrintWriter;

/// A progress percentage that is updated in place. It is printed only in a terminal.
public final class ProgressLine {
  private final PrintWriter err;

  @SuppressWarnings("SystemConsoleNull") // since JDK 25 it is null again without a terminal
  private final boolean isTerminal = System.console() != null && System.console().isTerminal();

  private int shownPercent = -1;

  public ProgressLine(PrintWriter err) {
    this.err = err;
  }

  /// Shows the completed fraction, from 0 to 1.
  public void show(double done) {
    int percent = (int) (100 * done);
    if (isTerminal && percent != shownPercent) {
      shownPercent = percent;
      err.print("\r" + percent + " % ");
      err.flush();
    }
  }

  public void clear() {
    if (shownPercent >= 0) {
      err.print("\r       \r");
      err.flush();
    }
  }
}
