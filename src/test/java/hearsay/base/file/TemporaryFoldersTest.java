package hearsay.base.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class TemporaryFoldersTest {
  @TempDir private Path parent;

  /// Creates two folders, prints the name of the first, and waits for the end of its input.
  static final class Owner {
    static void main(String[] args) throws IOException {
      var first = TemporaryFolders.create(Path.of(args[0]), "logs");
      TemporaryFolders.create(Path.of(args[0]), "logs");
      System.out.println(first.getFileName());
      System.in.readAllBytes();
    }
  }

  private Path abandoned(String name) throws IOException {
    var folder = Files.createDirectory(parent.resolve(name));
    Files.createFile(folder.resolve("#lock"));
    Files.createFile(Files.createDirectory(folder.resolve("n1")).resolve("log"));
    return folder;
  }

  private void runAgain() throws IOException {
    TemporaryFolders.delete(TemporaryFolders.create(parent, "logs"));
  }

  @Test
  void theNextRunDeletesAbandonedFoldersOfEveryPurpose() throws IOException {
    abandoned("hearsay-logs-1");
    abandoned("hearsay-submissions-2");

    runAgain();

    assertThat(parent).isEmptyDirectory();
  }

  @Test
  @Tag("long")
  void aFolderStaysUntilItsProcessIsKilled() throws Exception {
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var path =
        System.getProperty("java.class.path")
            + File.pathSeparator
            + System.getProperty("jdk.module.path", "");
    var owner =
        new ProcessBuilder(java, "-cp", path, Owner.class.getName(), parent.toString()).start();
    try {
      var folder = parent.resolve(owner.inputReader().readLine());
      runAgain();
      assertThat(folder).isDirectory();
    } finally {
      owner.destroyForcibly().waitFor();
    }

    runAgain();

    assertThat(parent).isEmptyDirectory();
  }

  @Test
  void foldersWithAnotherNameOrWithoutALockFileStay() throws IOException {
    var copy = abandoned("hearsay-logs-backup");
    var unmarked = Files.createDirectory(parent.resolve("hearsay-logs-1"));

    runAgain();

    assertThat(copy.resolve("n1/log")).exists();
    assertThat(unmarked).exists();
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void symbolicLinksAreNotFollowed() throws IOException {
    var target = abandoned("elsewhere");
    var link = Files.createSymbolicLink(parent.resolve("hearsay-logs-1"), target);
    var folder = abandoned("hearsay-logs-2");
    Files.createSymbolicLink(folder.resolve("n2"), target);

    runAgain();

    assertThat(folder).doesNotExist();
    assertThat(link.resolve("#lock")).exists();
    assertThat(target.resolve("n1/log")).exists();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void theFolderOfAnotherUserStays() throws IOException {
    var folder = abandoned("hearsay-logs-1");
    try {
      Files.setAttribute(folder, "unix:uid", 12_345);
    } catch (FileSystemException _) {
      abort("only root can give a folder away");
    }

    runAgain();

    assertThat(folder.resolve("n1/log")).exists();
  }
}
