package hearsay.cli.support;

import hearsay.base.text.Texts;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Restores the arguments as they were typed. On Windows, Java's launcher replaces each character
/// outside the ANSI code page with `?` or a similar letter, so `Işık` arrives as `I??k` or `Isik`.
public final class WindowsArguments {
  private static final Texts MESSAGES = Texts.of(WindowsArguments.class, "codepage");
  private static final Pattern DAMAGED_SEED = Pattern.compile("(?:^|\n)--seed[=\n](.*\\?.*)");

  private WindowsArguments() {}

  /// Returns the typed form of `main`'s arguments. Call it only on Windows.
  ///
  /// @throws IOException with a message for the user if an argument cannot be restored
  public static String[] restore(String[] args) throws IOException {
    var codePage = Charset.forName(System.getProperty("sun.jnu.encoding"), StandardCharsets.UTF_8);
    return args.length == 0
        ? args
        : restore(List.of(args), WindowsProcess.arguments(), codePage).toArray(String[]::new);
  }

  /// Restores `received` from the end of `typed`, which may begin with options for the JVM.
  static List<String> restore(List<String> received, List<String> typed, Charset codePage)
      throws IOException {
    var tail = typed.subList(Math.max(0, typed.size() - received.size()), typed.size());
    var isAligned =
        tail.size() == received.size()
            && IntStream.range(0, tail.size())
                .allMatch(i -> mayBecome(tail.get(i), received.get(i)));
    // They differ if the launcher has expanded a wildcard or an argument file.
    var lost = typed.stream().filter(word -> !codePage.newEncoder().canEncode(word)).findFirst();
    if (!isAligned && lost.isPresent()) {
      throw new IOException(MESSAGES.get("lost", lost.get(), codePage.name()));
    }
    var restored = isAligned ? tail : received;
    // A program in between, such as Maven, may have lost the characters already.
    var seed = DAMAGED_SEED.matcher(String.join("\n", restored));
    if (seed.find()) {
      throw new IOException(MESSAGES.get("seed", seed.group(1)));
    }
    return restored;
  }

  private static boolean mayBecome(String typed, String received) {
    return received.matches(
        typed
            .codePoints()
            .mapToObj(c -> c < 128 ? Pattern.quote(Character.toString(c)) : ".{1,2}")
            .collect(Collectors.joining()));
  }
}
