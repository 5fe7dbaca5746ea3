package hearsay.cli.window;

import hearsay.base.text.NearestWord;
import hearsay.cli.option.InputFile;
import hearsay.cli.option.PathConverter;
import hearsay.cli.support.Usage;
import hearsay.story.FileKind;
import hearsay.ui.model.LabOptions;
import hearsay.ui.model.Presets;
import hearsay.ui.model.settings.SettingsFile;
import hearsay.ui.model.settings.WindowPreset;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// Options that override the window's saved appearance for this run.
final class AppearanceOptions {
  @Option(names = "--projector")
  private boolean isProjector;

  @Option(names = "--show-keys")
  private boolean areKeysShown;

  @Option(names = "--preset", paramLabel = "NAME|FILE")
  private @Nullable String preset;

  LabOptions.Look read(CommandSpec spec) throws IOException {
    return new LabOptions.Look(
        isProjector, areKeysShown, preset == null ? null : read(spec, find(spec, preset)));
  }

  private static WindowPreset read(CommandSpec spec, Path file) throws IOException {
    InputFile.require(file, FileKind.PRESET);
    try {
      return WindowPreset.read(file);
    } catch (IOException e) {
      if (e.getCause() instanceof WindowPreset.UnsupportedSettingException) {
        throw new ParameterException(spec.commandLine(), e.getMessage(), e);
      }
      throw e;
    }
  }

  /// Finds a preset file, trying `wanted` first as a path and then as the name of a saved preset.
  private static Path find(CommandSpec spec, String wanted) {
    for (var here : List.of(wanted, wanted + WindowPreset.EXTENSION)) {
      var file = PathConverter.of(spec, here);
      if (Files.isRegularFile(file)) {
        return file;
      }
    }
    var known = Presets.list(SettingsFile.ofPlatform().presets());
    return known.stream()
        .filter(file -> Presets.name(file).equals(wanted))
        .findFirst()
        .orElseThrow(() ->
            NearestWord.of(wanted, known.stream().map(Presets::name).toList())
                .map(near -> Usage.error(spec, "preset.near", wanted, near))
                .orElseGet(() -> Usage.error(spec, "preset.none", wanted)));
  }
}
