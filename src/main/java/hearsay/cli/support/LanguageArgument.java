package hearsay.cli.support;

import hearsay.base.text.Language;
import hearsay.base.text.Printable;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/// The `--lang TAG` option at the start of a command line. It is parsed before the other arguments,
/// so that the help and any usage errors are localised.
public final class LanguageArgument {
  public static final String NAME = "--lang";

  private LanguageArgument() {}

  public static boolean matches(String argument) {
    return argument.equals(NAME) || argument.startsWith(NAME + "=");
  }

  /// Selects the language and returns the remaining arguments. Prints an error and returns empty if
  /// the language is unsupported. `args` must start with [#NAME].
  public static Optional<String[]> read(String[] args, PrintWriter err) {
    boolean isOneWord = args[0].startsWith(NAME + "=");
    var tag = isOneWord ? args[0].substring(NAME.length() + 1) : args.length > 1 ? args[1] : "";
    var language = Language.find(tag);
    if (language.isEmpty()) {
      err.println(
          "hearsay: " + CommandTexts.get("lang.unknown", known(), Printable.shortened(tag)));
      return Optional.empty();
    }
    Language.override(language.get());
    return Optional.of(Arrays.copyOfRange(args, isOneWord ? 1 : 2, args.length));
  }

  private static String known() {
    return Language.ALL.stream()
        .map(each -> each.toLanguageTag() + " (" + Language.name(each) + ")")
        .collect(Collectors.joining(", "));
  }
}
