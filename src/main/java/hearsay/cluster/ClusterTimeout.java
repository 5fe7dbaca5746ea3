package hearsay.cluster;

/// A command gave up waiting for nodes or messages. The message is for the user. It says what the
/// command has and has not done. The cluster remains usable.
public final class ClusterTimeout extends RuntimeException {
  private static final long serialVersionUID = 1L;

  ClusterTimeout(String message) {
    super(message);
  }
}
