package hearsay.ui.model.rule;

import hearsay.base.concurrent.SerialExecutor;
import hearsay.engine.rule.CustomRule;
import hearsay.verify.rule.program.RuleProgram;
import hearsay.verify.rule.program.RuleSource;
import java.util.concurrent.Executors;

/// One version of a user's rule, with the runner that executes it. The runner keeps this version
/// when the file changes. Thread-safe.
public final class LoadedRule implements AutoCloseable {
  private final RuleSource source;
  private final FileVersion version;
  private final RuleProgram program;
  private final CustomRule rule;

  private LoadedRule(RuleSource source, FileVersion version, RuleProgram program) {
    this.source = source;
    this.version = version;
    this.program = program;
    rule = program.live();
  }

  /// Starts a runner, and blocks until it has produced the empty state that every node needs.
  ///
  /// @throws hearsay.engine.rule.RuleFault if the rule cannot be loaded
  public static LoadedRule load(RuleSource source) {
    var before = FileVersion.of(source);
    var program = RuleProgram.start(source);
    try {
      var _ = program.empty();
      // If the file was saved meanwhile, nobody knows which version the runner has read.
      var isKnown = before.hasSameContent(FileVersion.of(source));
      return new LoadedRule(source, isKnown ? before : FileVersion.MISSING, program);
    } catch (RuntimeException e) {
      program.close();
      throw e;
    }
  }

  public CustomRule rule() {
    return rule;
  }

  RuleSource source() {
    return source;
  }

  FileVersion version() {
    return version;
  }

  /// Whether the runner still answers. An endless loop or an exit ends it for good.
  boolean isAlive() {
    return program.isAlive();
  }

  /// Closes the runner on another thread, so that the window does not wait for the process.
  void closeAsync() {
    try (var thread = new SerialExecutor("hearsay-end")) {
      var _ = thread.submit(Executors.callable(this::close));
    }
  }

  @Override
  public void close() {
    program.close();
  }
}
