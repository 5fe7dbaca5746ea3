package hearsay.engine.wal;

import hearsay.engine.wal.format.SegmentHeader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The numbered segment files of a directory. A file has a temporary name until it is complete, so
/// recovery can ignore incomplete files.
record SegmentFiles(Path directory, Disk disk) {
  private static final Logger LOG = LoggerFactory.getLogger(SegmentFiles.class);

  static final String PREFIX = "segment-";

  private static final String TEMP_SUFFIX = ".new";
  private static final Pattern NAME = Pattern.compile(PREFIX + "([0-9]{20})\\.log(\\.new)?");

  /// The highest accepted segment number, low enough that later numbers cannot overflow.
  private static final long MAX_NUMBER = Long.MAX_VALUE / 2;

  Path file(long number) {
    return directory.resolve(name(number));
  }

  Path tempFile(long number) {
    return directory.resolve(name(number) + TEMP_SUFFIX);
  }

  static String name(long number) {
    return PREFIX + digits(number) + ".log";
  }

  private static String digits(long number) {
    var digits = Long.toString(number);
    return "0".repeat(20 - digits.length()) + digits;
  }

  List<Long> numbers() throws IOException {
    return disk.list(directory).stream()
        .filter(name -> NAME.matcher(name).matches() && !name.endsWith(TEMP_SUFFIX))
        .map(SegmentFiles::number)
        .sorted()
        .toList();
  }

  /// Returns a number higher than that of any segment, including incomplete ones.
  long unusedNumber() throws IOException {
    return 1
        + disk.list(directory).stream()
            .filter(name -> NAME.matcher(name).matches())
            .mapToLong(SegmentFiles::number)
            .max()
            .orElse(0);
  }

  /// Deletes all segments numbered below `number`. Higher-numbered segments are kept, because they
  /// belong to another log that has taken over the directory.
  ///
  /// A complete segment is marked as superseded before it is deleted. A hard-link backup (`cp -al`)
  /// has the same inode as the original. Without the mark, such a backup would be mistaken for the
  /// current log once restored.
  void deleteOlderThan(long number) throws IOException {
    for (var name : disk.list(directory)) {
      if (NAME.matcher(name).matches() && number(name) < number) {
        var file = directory.resolve(name);
        if (!name.endsWith(TEMP_SUFFIX)) {
          markSuperseded(file);
        }
        disk.delete(file);
      }
    }
  }

  /// Marks a segment as superseded. A failure is logged and ignored, so that segments can still be
  /// deleted from a full disk.
  private void markSuperseded(Path file) {
    try (var output = disk.open(file)) {
      output.write(SegmentHeader.supersededMark(), 0);
      output.force(false);
    } catch (IOException failure) {
      LOG.warn(
          "A hard-linked copy of {} cannot be detected as a copy: {}",
          file,
          DiskErrors.describe(failure));
    }
  }

  private static long number(String name) {
    var digits = name.substring(PREFIX.length(), PREFIX.length() + 20);
    if (digits.compareTo(digits(MAX_NUMBER)) > 0) {
      throw new WalException(
          "The segment number of %s is too large. Move the file out of the log directory"
              .formatted(name));
    }
    return Long.parseLong(digits);
  }
}
