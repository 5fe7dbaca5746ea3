package hearsay.ui.model.rule;

/// What the window shows about the open rule file.
///
/// @param name the file's name, without its folder
/// @param isLoading whether a runner or its cluster is starting
public record RuleStatus(String name, RuleVerdict verdict, Running running, boolean isLoading) {
  /// How the code that the nodes run relates to the file.
  public enum Running {
    SAVED_VERSION,
    OLDER_VERSION,
    /// The runner has ended, so the nodes refuse every new update and merge.
    STOPPED
  }

  public boolean canPlay() {
    return !isLoading && verdict.story().isPresent();
  }

  public boolean canRestart() {
    return !isLoading && verdict.isLoadable();
  }
}
