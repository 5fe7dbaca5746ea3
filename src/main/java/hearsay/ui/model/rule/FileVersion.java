package hearsay.ui.model.rule;

import hearsay.verify.rule.program.RuleSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32;

/// What a rule's file holds at one moment.
///
/// @param bytes the file's size, or -1 if it cannot be read
/// @param checksum the CRC-32 of its first mebibyte
record FileVersion(long bytes, long checksum, long savedMillis) {
  static final FileVersion MISSING = new FileVersion(-1, 0, 0);

  /// The version of a rule that is only a command, and has no file.
  private static final FileVersion NO_FILE = new FileVersion(0, 0, 0);

  private static final int MAX_READ_BYTES = 1 << 20;

  /// Reads the file, so it must not run on the application thread.
  static FileVersion of(RuleSource source) {
    return source.watched().map(FileVersion::of).orElse(NO_FILE);
  }

  private static FileVersion of(Path file) {
    if (!Files.isRegularFile(file)) {
      return MISSING;
    }
    try (var in = Files.newInputStream(file)) {
      var checksum = new CRC32();
      checksum.update(in.readNBytes(MAX_READ_BYTES));
      return new FileVersion(
          Files.size(file), checksum.getValue(), Files.getLastModifiedTime(file).toMillis());
    } catch (IOException e) {
      return MISSING;
    }
  }

  boolean isMissing() {
    return bytes < 0;
  }

  boolean hasSameContent(FileVersion other) {
    return bytes == other.bytes && checksum == other.checksum;
  }
}
