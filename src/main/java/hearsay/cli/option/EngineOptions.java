package hearsay.cli.option;

import hearsay.cli.support.Usage;
import hearsay.cluster.process.EngineHome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// Options that select and tune an external replication engine.
public final class EngineOptions {
  @Option(names = "--engine", paramLabel = "NAME")
  private @Nullable String name;

  @Option(names = "--engine-home", paramLabel = "DIR")
  private @Nullable Path home;

  @Option(names = "--tune", paramLabel = "KEY=VALUE")
  private Map<String, String> tuning = Map.of();

  public boolean isChosen() {
    return name != null;
  }

  /// Returns the selected external engine, or null if none is selected. Throws if the selected
  /// engine is not installed.
  public @Nullable EngineHome find(CommandSpec spec) throws IOException {
    if (name == null) {
      if (home != null || !tuning.isEmpty()) {
        throw Usage.error(spec, "engine.unnamed");
      }
      return null;
    }
    try {
      return EngineHome.find(name, home).withOptions(tuning);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), "--tune: " + e.getMessage(), e);
    }
  }
}
