package hearsay.cli.window;

import hearsay.cli.option.PointInTimeConverter;
import hearsay.cli.support.Usage;
import hearsay.ui.model.LabOptions.FirstRecording;
import hearsay.ui.model.format.Moment;
import hearsay.ui.model.format.PointInTime;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/// Options that set the initial playback time, selection and note when a recording is opened.
final class MomentOptions {
  @Option(names = "--at", paramLabel = "TIME", converter = PointInTimeConverter.class)
  private @Nullable PointInTime at;

  @Option(names = "--select", paramLabel = "ITEM")
  private String selection = "";

  @Option(names = "--note", paramLabel = "TEXT")
  private String note = "";

  @Nullable FirstRecording of(CommandSpec spec, @Nullable Path file) {
    var moment = new Moment(at, selection, note);
    if (file == null && !moment.equals(Moment.ANY)) {
      throw Usage.error(spec, "moment.unnamed");
    }
    return file == null ? null : new FirstRecording(file, moment);
  }
}
