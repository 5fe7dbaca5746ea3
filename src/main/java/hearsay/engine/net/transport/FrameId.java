package hearsay.engine.net.transport;

/// The ID of a frame in flight. A sender and a receiver in the same process use the same ID.
///
/// @param connection the process-wide connection number; negative if another process opened it
/// @param ordinal the frame's position on its connection, starting at 1
/// @param copy 0 for the original, 1 and up for injected duplicates
public record FrameId(long connection, long ordinal, int copy) {
  public FrameId(long connection, long ordinal) {
    this(connection, ordinal, 0);
  }

  @Override
  public String toString() {
    return connection + "." + ordinal + (copy == 0 ? "" : "+" + copy);
  }
}
