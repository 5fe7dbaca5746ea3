package hearsay.base.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// Writes zip files for tests.
public final class Zips {
  private Zips() {}

  /// Writes an archive whose entries are given as a name followed by a text.
  public static Path write(Path file, String... namesAndTexts) throws IOException {
    try (var zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
      for (int i = 0; i < namesAndTexts.length; i += 2) {
        zip.putNextEntry(new ZipEntry(namesAndTexts[i]));
        zip.write(namesAndTexts[i + 1].getBytes(UTF_8));
      }
    }
    return file;
  }

  /// Writes an archive of empty files, and sets no UTF-8 flag.
  public static Path write(Path file, List<ZipEntry> entries) throws IOException {
    try (var zip = new ZipOutputStream(Files.newOutputStream(file), ISO_8859_1)) {
      for (var entry : entries) {
        zip.putNextEntry(entry);
      }
    }
    return file;
  }

  /// Returns an entry for [#write(Path, List)] whose name has the bytes of any encoding.
  public static ZipEntry unstated(String name, Charset charset) {
    return new ZipEntry(new String(name.getBytes(charset), ISO_8859_1));
  }
}
