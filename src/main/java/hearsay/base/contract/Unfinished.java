package hearsay.base.contract;

/// Marks code that does not handle carts yet.
public final class Unfinished {
  private Unfinished() {}

  public static UnsupportedOperationException cart() {
    return new UnsupportedOperationException("carts are not handled here yet");
  }
}
