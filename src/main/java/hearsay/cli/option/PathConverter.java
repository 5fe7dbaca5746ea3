package hearsay.cli.option;

import hearsay.cli.support.CommandTexts;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;

/// The converter for every path on the command line. It expands a leading `~`, which shells leave
/// as it is in `--option=~/file`, inside quotes and on Windows.
public final class PathConverter implements ITypeConverter<Path> {
  @Override
  public Path convert(String text) {
    Path path;
    try {
      path = Path.of(text);
    } catch (InvalidPathException _) {
      throw new TypeConversionException(CommandTexts.get("path.invalid", text));
    }
    return text.startsWith("~")
        ? expand(text, Path.of(System.getProperty("user.home")), Files.exists(path))
        : path;
  }

  /// Converts an argument that picocli delivers as text because it may also be a name.
  public static Path of(CommandSpec spec, String text) {
    try {
      return new PathConverter().convert(text);
    } catch (TypeConversionException e) {
      throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
    }
  }

  /// Expands `text`, which starts with `~`.
  ///
  /// @param existsLiterally whether `text` names an existing file without expansion. It may hold a
  ///   node's log, so it is never passed over silently
  static Path expand(String text, Path home, boolean existsLiterally) {
    var path = Path.of(text);
    if (!path.getName(0).toString().equals("~")) {
      if (path.getNameCount() > 1 && !existsLiterally) {
        throw new TypeConversionException(CommandTexts.get("path.user", text));
      }
      return path;
    }
    var expanded = Path.of(home.toString(), text.substring(1));
    if (existsLiterally) {
      throw new TypeConversionException(
          CommandTexts.get("path.ambiguous", text, expanded, "." + File.separator + path));
    }
    return expanded;
  }
}
