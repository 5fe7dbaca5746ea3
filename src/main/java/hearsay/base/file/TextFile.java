package hearsay.base.file;

import hearsay.base.text.Texts;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// The content of a small user-written text file, as decoded by [TextLines].
///
/// @param text the decoded text, in which every line ends with LF
/// @param guessedLines the 1-based numbers of the lines whose encoding was guessed
public record TextFile(String text, List<Long> guessedLines) {
  private static final Texts TEXTS = Texts.of(TextFile.class);

  /// Matches a character that a wrongly guessed encoding may have garbled. For example, Turkish ı,
  /// ş and ğ would be read as ý, þ and ð. The pattern excludes ASCII, as well as the common letters
  /// and punctuation that have the same codes in Windows-1250, 1252 and 1254.
  private static final Pattern AMBIGUOUS =
      Pattern.compile("[^\\p{ASCII}äöüÄÖÜßçÇéÉáíóúâîôë„“”‚‘’«»–—…•·€°§±×µ\\xA0]");

  public TextFile {
    guessedLines = List.copyOf(guessedLines);
  }

  /// Returns the text, after checking that a wrongly guessed encoding cannot have garbled it.
  ///
  /// @throws IOException if a line's meaning depends on the guess; the message names the line
  public String unambiguousText() throws IOException {
    var lines = text.lines().toList();
    for (long number : guessedLines) {
      if (AMBIGUOUS.matcher(lines.get((int) number - 1)).find()) {
        throw new IOException(TEXTS.get("unknown_encoding", number));
      }
    }
    return text;
  }

  /// Whether a wrongly guessed encoding may have garbled this part of a line.
  public boolean mayHaveGarbled(String part) {
    if (!AMBIGUOUS.matcher(part).find()) {
      return false;
    }
    var lines = text.lines().toList();
    return guessedLines.stream()
        .anyMatch(number -> lines.get(number.intValue() - 1).contains(part));
  }

  /// Reads a whole file.
  ///
  /// @throws IOException if the file is unreadable, too large or not text. [AtomicFile#reason]
  ///   converts the exception to a user-facing message that omits the file name
  public static TextFile read(Path file, int maxBytes) throws IOException {
    if (Files.isDirectory(file)) {
      throw new IOException(TEXTS.get("directory"));
    }
    try (var in = Files.newInputStream(file)) {
      return read(in, maxBytes);
    }
  }

  /// Like [#read(Path, int)], but reads from a stream. The stream is not closed.
  public static TextFile read(InputStream in, int maxBytes) throws IOException {
    var bytes = in.readNBytes(maxBytes + 1);
    if (bytes.length > maxBytes) {
      throw new IOException(TEXTS.get("too_large", maxBytes));
    }
    var text = new StringBuilder();
    var guessed = new ArrayList<Long>();
    var lines = new TextLines(new ByteArrayInputStream(bytes), maxBytes);
    for (var line = lines.next(); line != null; line = lines.next()) {
      if (line.text().indexOf('\0') >= 0) {
        throw new IOException(TEXTS.get("binary"));
      }
      if (line.flaw() == TextLines.Flaw.GUESSED_ENCODING) {
        guessed.add(line.number());
      }
      text.append(line.text()).append('\n');
    }
    return new TextFile(text.toString(), guessed);
  }
}
