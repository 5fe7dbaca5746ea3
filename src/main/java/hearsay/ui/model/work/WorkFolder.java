package hearsay.ui.model.work;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import hearsay.base.text.Texts;
import hearsay.ui.model.work.Entry.Dated;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// A folder of [WorkLog]s. Each window appends to a file of its own, so windows need no lock, and
/// no byte is ever overwritten.
public final class WorkFolder implements WorkStore {
  private static final Texts TEXTS = Texts.of(WorkFolder.class);

  private final Path folder;

  /// The files that this window has read or written. Only [#erase] removes a file.
  private final Set<Path> known = new HashSet<>();

  private Path own;

  public WorkFolder(Path folder) {
    this.folder = folder;
    own = newFile(folder);
  }

  private static Path newFile(Path folder) {
    return folder.resolve(LocalDate.now(ZoneOffset.UTC) + "-" + Entry.newId() + WorkLog.EXTENSION);
  }

  @Override
  public Contents read() throws IOException {
    var files = files();
    // A folder that is missing may be on a drive that is not connected.
    boolean wasErased = Files.isDirectory(folder) && !files.containsAll(known);
    if (wasErased) {
      startAgain();
    }
    known.addAll(files);
    var entries = new ArrayList<Dated>();
    var damaged = new HashSet<String>();
    for (var file : files) {
      try {
        var log = WorkLog.read(file);
        entries.addAll(log.entries());
        if (!log.damage().isEmpty()) {
          damaged.add(file.getFileName() + " " + Entry.idOf(log.damage()));
        }
      } catch (IOException _) {
        damaged.add(file.getFileName().toString());
      }
    }
    return new Contents(entries, damaged, wasErased);
  }

  private Set<Path> files() throws IOException {
    if (!Files.isDirectory(folder)) {
      return Set.of();
    }
    try (var all = Files.newDirectoryStream(folder, "*" + WorkLog.EXTENSION)) {
      var files = new HashSet<Path>();
      all.forEach(files::add);
      return Collections.unmodifiableSet(files);
    }
  }

  @Override
  public void append(List<Dated> entries) throws IOException {
    try {
      Files.createDirectories(folder);
    } catch (FileAlreadyExistsException e) { // such as a link to a drive that is not connected
      throw new IOException(TEXTS.get("work.no_folder"), e);
    }
    try (var file = FileChannel.open(own, CREATE, APPEND)) {
      known.add(own);
      long size = file.size();
      try {
        Channels.newOutputStream(file).write(WorkLog.bytes(entries, size == 0));
        file.force(true);
      } catch (IOException e) {
        file.truncate(size); // half an entry would be reported as damage
        throw e;
      }
      if (size == 0) {
        forceFolder();
      }
    }
  }

  /// Makes a new file's name durable. Windows needs no such call, and has none.
  private void forceFolder() {
    try (var directory = FileChannel.open(folder)) {
      directory.force(true);
    } catch (IOException _) {
      // The file system cannot do more.
    }
  }

  @Override
  public void erase() throws IOException {
    for (var file : files()) {
      Files.deleteIfExists(file);
    }
    startAgain();
  }

  private void startAgain() {
    known.clear();
    own = newFile(folder);
  }
}
