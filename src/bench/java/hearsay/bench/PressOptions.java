package hearsay.bench;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of [PressLatency].
final class PressOptions {
  @Option(
      names = "--nodes",
      split = ",",
      paramLabel = "N",
      description = "For press: the sizes of the cluster, such as 5,50,150 (default: 5).")
  List<Integer> nodes = List.of(5);

  @Option(
      names = "--starts",
      paramLabel = "N",
      description = "For press: how often each build is started for each size (default: 3).")
  int starts = 3;

  @Option(
      names = "--pictures",
      paramLabel = "FOLDER",
      description = "For press: saves the picture after each press, which shows what was timed.")
  @Nullable Path pictures;
}
