package hearsay.engine.wal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CopyWithoutInodesTest {
  /// Like Windows, a ZIP file system exposes no inode numbers and can preserve a copy's timestamps.
  @Test
  void aCopyDiffersFromTheOriginalButARenamedFileDoesNot(@TempDir Path directory)
      throws IOException {
    try (var zip =
        FileSystems.newFileSystem(directory.resolve("disk.zip"), Map.of("create", "true"))) {
      var disk = new RealDisk();
      var original = Files.writeString(Files.createDirectory(zip.getPath("a")).resolve("log"), "x");
      var copy = Files.createDirectory(zip.getPath("b")).resolve("log");
      Files.copy(original, copy, StandardCopyOption.COPY_ATTRIBUTES);
      long id = disk.stat(original).inode();

      assertThat(disk.stat(copy).inode()).isNotEqualTo(id);
      assertThat(disk.stat(Files.move(original, zip.getPath("a/renamed"))).inode()).isEqualTo(id);
    }
  }
}
