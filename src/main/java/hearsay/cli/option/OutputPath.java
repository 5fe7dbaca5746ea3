package hearsay.cli.option;

import static hearsay.cli.option.ValueConverters.refusal;

import hearsay.base.platform.OperatingSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;

/// A path that a command writes to, with the converters for every such argument. They look at the
/// text as typed, because a [Path] forgets its final slash.
///
/// @param isFolder whether the path is a folder, or is written like one
public record OutputPath(Path path, boolean isFolder) {
  private static final String STANDARD_OUTPUT = "-";

  /// An option, also after a word processor has joined its hyphens into a dash.
  private static final Pattern OPTION = Pattern.compile("(?s)(?:--|[–—]).*|-\\p{L}");

  /// Quotation marks that no shell has removed. Windows turns `"out\" --dark` into `out" --dark`.
  private static final Pattern QUOTED = Pattern.compile("(?s)[\"“”„].*|.*\"(?: -.*)?|['‘].*['’]");

  private static final Pattern VARIABLE = Pattern.compile("(?s)(?:\\$[\\w:{}]++|%\\w++%)[/\\\\].*");

  /// The converter for a file that has no default name.
  public static final class ToFile implements ITypeConverter<Path> {
    @Override
    public Path convert(String text) {
      var output = withoutStandardOutput(text);
      // The command refuses a folder that exists, when it checks that it can write the file.
      if (output.isFolder && !Files.isDirectory(output.path)) {
        throw refusal("out.folder", text);
      }
      return output.path;
    }
  }

  /// The converter for a folder.
  public static final class ToFolder implements ITypeConverter<Path> {
    @Override
    public Path convert(String text) {
      return withoutStandardOutput(text).path;
    }
  }

  /// The converter for a file, a folder that receives it, or `-` for standard output.
  public static final class ToAny implements ITypeConverter<OutputPath> {
    @Override
    public OutputPath convert(String text) {
      return parse(text, OperatingSystem.WINDOWS.isCurrent());
    }
  }

  private static OutputPath withoutStandardOutput(String text) {
    if (text.equals(STANDARD_OUTPUT)) {
      throw refusal("out.standard", text);
    }
    return new ToAny().convert(text);
  }

  static OutputPath parse(String text, boolean isWindows) {
    if (text.isBlank()) {
      throw refusal("out.empty", text);
    } else if (OPTION.matcher(text).matches()) {
      throw refusal("out.option", text);
    } else if (QUOTED.matcher(text).matches()) {
      throw refusal("out.quotes", text);
    } else if (VARIABLE.matcher(text).matches()) {
      throw refusal("out.variable", text);
    } else if (!isWindows && text.endsWith("\\")) {
      throw refusal("out.backslash", text);
    }
    var path = new PathConverter().convert(text);
    var slashed = "/" + (isWindows ? text.replace('\\', '/') : text);
    boolean isWrittenAsFolder = slashed.matches("(?s).*/\\.{0,2} *");
    if (isWrittenAsFolder && Files.isRegularFile(path)) {
      throw refusal("out.taken", path.toString());
    }
    return new OutputPath(path, isWrittenAsFolder || Files.isDirectory(path));
  }

  public boolean isStandardOutput() {
    return !isFolder && path.toString().equals(STANDARD_OUTPUT);
  }

  /// Returns the file to write, which has `defaultName` if this is a folder.
  public Path file(String defaultName) {
    return isFolder ? path.resolve(defaultName) : path;
  }
}
