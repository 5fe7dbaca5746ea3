package hearsay.ui.shell.menu;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/// A format that an export dialog offers as a filter.
///
/// @param subject equal for formats that a typed extension may swap, such as the graph as PNG and
///   as SVG
/// @param extension in lower case, with its dot
record FileFormat(String label, String subject, String extension, Consumer<Path> write) {
  /// Returns the format for a typed name. Its extension decides among the formats of the selected
  /// subject. If none has it, the selected format applies, and the caller appends its extension.
  static FileFormat choose(String name, FileFormat selected, List<FileFormat> offered) {
    return offered.stream()
        .filter(it -> it.subject.equals(selected.subject))
        .filter(it -> name.toLowerCase(Locale.ROOT).endsWith(it.extension))
        .findFirst()
        .orElse(selected);
  }
}
