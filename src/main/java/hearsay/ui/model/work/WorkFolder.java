package hearsay.ui.model.work;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import hearsay.base.file.AtomicFile;
import hearsay.base.file.HeldFiles;
import hearsay.base.text.Texts;
import hearsay.ui.model.work.Entry.Dated;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A folder of [WorkLog]s. Each window appends to a file of its own, so windows need no lock, and
/// no byte is ever overwritten.
///
/// Other programs rename, hide and restore files, so a missing file means nothing. An erasure
/// leaves an empty file whose name has its time, which can be made even on a full disk.
public final class WorkFolder implements WorkStore {
  private static final Texts TEXTS = Texts.of(WorkFolder.class);
  private static final String ERASED = "erased-";
  private static final Pattern ERASURE = Pattern.compile(ERASED + "(\\d{1,18})");

  private final Path folder;
  private final long openedMillis = System.currentTimeMillis();

  /// The logs that the last read found.
  private List<Path> logs = List.of();

  /// The times of the erasures that this window knows of; null until its first read.
  private @Nullable Set<Long> erasures;

  private Path own;
  private long ownBytes;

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
    logs = files.stream().filter(WorkFolder::isLog).toList();
    if (hasOwnFileChanged()) {
      startOwnFile(); // the old one may come back, and would replace a new one of the same name
    }
    var entries = new ArrayList<Dated>();
    var damaged = new HashSet<String>();
    var unread = "";
    for (var file : logs) {
      try {
        var log = HeldFiles.retry(() -> WorkLog.read(file));
        entries.addAll(log.entries());
        if (!log.damage().isEmpty()) {
          damaged.add(name(file) + " " + Entry.idOf(log.damage()));
        }
      } catch (IOException e) {
        unread = name(file) + ": " + AtomicFile.reason(e);
      }
    }
    return new Contents(entries, damaged, unread, newErasure(files));
  }

  /// Returns the time of an erasure since this window opened that it has not seen before, or 0.
  private long newErasure(List<Path> files) {
    var found = files.stream().flatMap(it -> erasure(it).stream()).toList();
    if (erasures == null) {
      erasures = new HashSet<>(found);
    }
    long newest = 0;
    for (long millis : found) {
      if (erasures.add(millis) && millis >= openedMillis) {
        newest = Math.max(newest, millis);
      }
    }
    return newest;
  }

  private static Optional<Long> erasure(Path file) {
    var match = ERASURE.matcher(name(file));
    return match.lookingAt() ? Optional.of(Long.valueOf(match.group(1))) : Optional.empty();
  }

  /// On some drives, macOS keeps a file's attributes beside it, under its name with `._` in front.
  private static boolean isLog(Path file) {
    return name(file).endsWith(WorkLog.EXTENSION) && !name(file).startsWith("._");
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName());
  }

  private List<Path> files() throws IOException {
    try (var files = Files.list(folder)) {
      return files.toList();
    } catch (NoSuchFileException | NotDirectoryException e) {
      if (Files.isSymbolicLink(folder)) {
        throw new IOException(TEXTS.get("work.no_folder"), e);
      }
      return List.of();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  @Override
  public boolean hasShrunk() {
    try {
      return !Set.copyOf(files()).containsAll(logs) || hasOwnFileChanged();
    } catch (IOException _) {
      return false; // a read would fail too
    }
  }

  private boolean hasOwnFileChanged() {
    return own.toFile().length() != ownBytes;
  }

  private void startOwnFile() {
    own = newFile(folder);
    ownBytes = 0;
  }

  private void createFolder() throws IOException {
    try {
      Files.createDirectories(folder);
    } catch (FileAlreadyExistsException e) { // such as a link to a drive that is not connected
      throw new IOException(TEXTS.get("work.no_folder"), e);
    }
  }

  @Override
  public void append(List<Dated> entries) throws IOException {
    createFolder();
    try (var file = HeldFiles.retry(() -> FileChannel.open(own, CREATE, APPEND))) {
      long size = file.size();
      try {
        Channels.newOutputStream(file).write(WorkLog.bytes(entries, size == 0));
        file.force(true);
      } catch (IOException e) {
        file.truncate(size); // half an entry would be reported as damage
        throw e;
      }
      ownBytes = file.size();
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
    createFolder();
    var files = files();
    long millis = System.currentTimeMillis();
    erasures = erasures == null ? new HashSet<>() : erasures;
    erasures.add(millis);
    // First, or another window would take the missing files for an accident and save them again.
    var marker = Files.write(folder.resolve(ERASED + millis), new byte[0]);
    logs = List.of();
    startOwnFile();
    for (var file : files) {
      // A log that another program has renamed holds the student's work too.
      if (name(file).contains(WorkLog.EXTENSION)
          || (erasure(file).isPresent() && !file.equals(marker))) {
        HeldFiles.delete(file);
      }
    }
  }
}
