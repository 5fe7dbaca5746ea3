package hearsay.base.file;

import static hearsay.base.text.Wording.FILE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class WholeFileTest {
  @TempDir private Path directory;

  @Test
  void aFailureLeavesTheOldFileAndNothingElse() throws IOException {
    var file = Files.writeString(directory.resolve("file"), "old");

    assertThatThrownBy(() ->
            AtomicFile.write(
                file,
                out -> {
                  out.write(new byte[100_000]);
                  throw new IOException("No space left on device");
                }))
        .hasMessage(FILE.text("unwritable", file, "No space left on device"));

    assertThat(file).hasContent("old");
    assertThat(files()).containsExactly(file);
  }

  @Test
  void aProcessThatEndsInTheMiddleLeavesTheOldFileAndNothingElse() throws IOException {
    var file = Files.writeString(directory.resolve("file"), "old");
    var left = new ArrayList<Path>();
    AtomicFile.Content ending =
        out -> {
          AtomicFile.abandonAll();
          left.addAll(files());
        };

    assertThatThrownBy(() -> AtomicFile.write(file, ending)).isInstanceOf(IOException.class);

    assertThat(left).containsExactly(file);
    assertThat(file).hasContent("old");
  }

  @Test
  void aFileThatIsReplacedKeepsOwnerGroupAndMode() throws IOException {
    var file = Files.writeString(directory.resolve("file"), "old");
    var isRoot = Files.getAttribute(file, "unix:uid").equals(0);
    if (isRoot) {
      Files.setAttribute(file, "unix:uid", 1234);
      Files.setAttribute(file, "unix:gid", 5678);
    }
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw---x"));
    var before = Files.readAttributes(file, "unix:uid,gid,mode");

    write(file, "new");

    assertThat(file).hasContent("new");
    assertThat(Files.readAttributes(file, "unix:uid,gid,mode")).isEqualTo(before);
  }

  @Test
  void aLinkIsWrittenThroughWhetherItsTargetIsThereOrNot() throws IOException {
    Files.createDirectory(directory.resolve("dotfiles"));
    var target = directory.resolve("dotfiles/settings");
    var inner = Files.createSymbolicLink(directory.resolve("inner"), Path.of("dotfiles/settings"));
    var link = Files.createSymbolicLink(directory.resolve("link"), inner);

    write(link, "first");
    assertThat(target).hasContent("first");
    write(link, "second");

    assertThat(target).hasContent("second");
    assertThat(link).isSymbolicLink();
    assertThat(inner).isSymbolicLink();
  }

  @Test
  void linksInACircleAreAFailure() throws IOException {
    var link = directory.resolve("link");
    Files.createSymbolicLink(link, link);

    assertThatThrownBy(() -> write(link, "new"))
        .hasMessageStartingWith(FILE.text("unwritable", link, ""));
  }

  @Test
  void aPipeIsWrittenToAndStaysAPipe() throws Exception {
    var pipe = directory.resolve("pipe");
    make("mkfifo", pipe.toString());
    var read =
        CompletableFuture.supplyAsync(() -> {
          try {
            return Files.readString(pipe);
          } catch (IOException e) {
            return e.toString();
          }
        });

    write(pipe, "new");

    assertThat(read.get(1, TimeUnit.MINUTES)).isEqualTo("new");
    assertThat(Files.readAttributes(pipe, "isOther")).containsEntry("isOther", true);
    assertThat(AtomicFile.isStream(pipe)).isTrue();
    assertThat(files()).containsExactly(pipe);
  }

  @Test
  void aDeviceIsWrittenToAndStaysADevice() throws Exception {
    var device = directory.resolve("null");
    assumeTrue(canMake("mknod", device.toString(), "c", "1", "3"), "only root makes devices");

    write(device, "new");

    assertThat(Files.readAttributes(device, "isOther")).containsEntry("isOther", true);
    assertThat(files()).containsExactly(device);
  }

  /// As behind `/dev/stdout`: whoever opened the file goes on with it.
  @Test
  void whatAProcessHasOpenIsWrittenOnAndNotReplaced() throws IOException {
    var file = directory.resolve("output");
    try (var open = Files.newOutputStream(file)) {
      open.write("before ".getBytes(UTF_8));
      var link = Files.createSymbolicLink(directory.resolve("stdout"), descriptorOf(file));
      var inode = Files.getAttribute(file, "unix:ino");

      write(link, "new");

      assertThat(AtomicFile.isStream(link)).isTrue();
      assertThat(file).hasContent("before new");
      assertThat(Files.getAttribute(file, "unix:ino")).isEqualTo(inode);
    }
  }

  private static Path descriptorOf(Path file) throws IOException {
    try (var all = Files.list(Path.of("/proc/self/fd"))) {
      return all.filter(
              fd -> {
                try {
                  return Files.isSymbolicLink(fd) && Files.readSymbolicLink(fd).equals(file);
                } catch (IOException e) {
                  return false; // the descriptor of this very list
                }
              })
          .findFirst()
          .orElseThrow();
    }
  }

  private static void write(Path file, String text) throws IOException {
    AtomicFile.write(file, out -> out.write(text.getBytes(UTF_8)));
  }

  private static void make(String... command) throws Exception {
    assertThat(canMake(command)).as("%s", List.of(command)).isTrue();
  }

  private static boolean canMake(String... command) throws Exception {
    return new ProcessBuilder(command).start().waitFor() == 0;
  }

  private List<Path> files() throws IOException {
    try (var files = Files.list(directory)) {
      return files.toList();
    }
  }
}
