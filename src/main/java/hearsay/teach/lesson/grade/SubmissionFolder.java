package hearsay.teach.lesson.grade;

import hearsay.base.file.AtomicFile;
import hearsay.base.text.Texts;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/// The files of a folder or zip archive, including subfolders and nested archives. Zip entries are
/// unpacked to temporary files that [#close] deletes. Zip entry names are never used as paths.
final class SubmissionFolder implements AutoCloseable {
  private static final Texts TEXTS = Texts.of(SubmissionFolder.class);
  private static final int MAX_FILES = 20_000;
  private static final int MAX_DEPTH = 8;
  private static final int MAX_ENTRY_BYTES = 50_000_000;
  private static final long MAX_UNPACKED_BYTES = 2_000_000_000L;
  private static final Pattern HIDDEN =
      Pattern.compile("(?i)(?:^|/)(?:\\.[^./]|~\\$|__MACOSX|thumbs\\.db$|desktop\\.ini$)");

  /// A submitted file.
  ///
  /// @param name the path within the submissions folder, separated by slashes
  /// @param problem why the file cannot be graded; empty if `content` can be read
  record Item(String name, Path content, String problem) {
    boolean holdsSavedAnswers() {
      if (!problem.isEmpty() || !Files.isRegularFile(content)) {
        return false;
      }
      try (var in = Files.newInputStream(content)) {
        return SavedAnswers.isIn(in.readNBytes(SavedAnswers.HEAD_BYTES));
      } catch (IOException _) {
        return false; // reported when the file is read
      }
    }

    boolean isHidden() {
      return HIDDEN.matcher(name).find();
    }
  }

  private final List<Item> items = new ArrayList<>();
  private final List<Path> temporary = new ArrayList<>();
  private long unpackedBytes;
  private int visited;

  /// Returns all files, sorted by name.
  ///
  /// @throws IOException if the root is unreadable or exceeds a limit
  List<Item> list(Path root) throws IOException {
    if (!Files.exists(root)) {
      throw new IOException(TEXTS.get("missing", root));
    }
    var single = new Item(String.valueOf(root.getFileName()), root, "");
    try {
      if (Files.isDirectory(root) || (isZip(single.name()) && !single.holdsSavedAnswers())) {
        open("", root, 0);
      } else {
        add(single, 0);
      }
    } catch (IOException e) {
      throw new IOException(root + ": " + reason(e), e);
    }
    if (isOverLimit()) {
      throw new IOException(TEXTS.get("too_many", root, MAX_FILES, MAX_UNPACKED_BYTES));
    }
    return items.stream().sorted(Comparator.comparing(Item::name)).toList();
  }

  private boolean isOverLimit() {
    return visited > MAX_FILES || unpackedBytes > MAX_UNPACKED_BYTES;
  }

  private void open(String prefix, Path container, int depth) throws IOException {
    if (depth > MAX_DEPTH) {
      throw new IOException(TEXTS.get("too_deep", MAX_DEPTH));
    }
    if (Files.isDirectory(container)) {
      try (var files = Files.list(container)) {
        files
            .takeWhile(_ -> !isOverLimit())
            .forEach(file -> add(new Item(prefix + file.getFileName(), file, ""), depth));
      }
      return;
    }
    // Windows writes names in its DOS code page. 857 has both the German and the Turkish letters.
    for (var charset : List.of("UTF-8", "IBM857", "IBM437")) {
      try (var zip = new ZipFile(container.toFile(), Charset.forName(charset))) {
        zip.stream()
            .takeWhile(_ -> !isOverLimit())
            .filter(entry -> !entry.isDirectory())
            .forEach(entry -> add(unpack(prefix, zip, entry), depth));
        return;
      } catch (ZipException _) {
        // Try the next encoding.
      }
    }
    throw new IOException(TEXTS.get("zip.broken"));
  }

  private Item unpack(String prefix, ZipFile zip, ZipEntry entry) {
    var name = prefix + entry.getName().replace('\\', '/');
    var archive = Path.of(zip.getName());
    try (var in = new BufferedInputStream(zip.getInputStream(entry))) {
      in.mark(SavedAnswers.HEAD_BYTES);
      var isSaved = SavedAnswers.isIn(in.readNBytes(SavedAnswers.HEAD_BYTES));
      in.reset();
      return isSaved || isZip(name) || Submission.isGradable(name)
          ? new Item(name, copy(in), "")
          : new Item(name, archive, TEXTS.get("type"));
    } catch (IOException e) {
      return new Item(name, archive, reason(e));
    }
  }

  private Path copy(InputStream in) throws IOException {
    var bytes = in.readNBytes(MAX_ENTRY_BYTES + 1);
    unpackedBytes += bytes.length;
    if (bytes.length > MAX_ENTRY_BYTES) {
      throw new IOException(TEXTS.get("zip.large", MAX_ENTRY_BYTES));
    }
    temporary.add(Files.createTempFile("hearsay-homework", null));
    return Files.write(temporary.getLast(), bytes);
  }

  private void add(Item item, int depth) {
    visited++;
    if (item.holdsSavedAnswers()) {
      items.add(item);
      return;
    }
    var problem = item.isHidden() ? TEXTS.get("hidden") : item.problem();
    var isFile = Files.isRegularFile(item.content());
    if (problem.isEmpty() && (isFile ? isZip(item.name()) : Files.isDirectory(item.content()))) {
      try {
        int before = items.size();
        open(item.name() + "/", item.content(), depth + 1);
        if (items.size() > before) {
          return;
        }
        problem = TEXTS.get("empty");
      } catch (IOException e) {
        problem = reason(e);
      }
    } else if (problem.isEmpty() && !(isFile && Submission.isGradable(item.name()))) {
      problem = TEXTS.get("type");
    }
    items.add(new Item(item.name(), item.content(), problem));
  }

  private static String reason(IOException e) {
    return e instanceof ZipException ? TEXTS.get("zip.broken") : AtomicFile.reason(e);
  }

  private static boolean isZip(String name) {
    return name.toLowerCase(Locale.ROOT).endsWith(".zip");
  }

  @Override
  public void close() throws IOException {
    for (var file : temporary) {
      Files.deleteIfExists(file);
    }
  }
}
