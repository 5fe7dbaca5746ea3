package hearsay.base.file;

import static hearsay.base.file.SubmissionFolder.ENVIRONMENT_MARKER;
import static hearsay.base.file.SubmissionFolder.HEAD_BYTES;
import static java.util.stream.Collectors.toSet;

import hearsay.base.concurrent.ExitAction;
import hearsay.base.file.SubmissionFolder.Item;
import hearsay.base.file.SubmissionFolder.Wanted;
import hearsay.base.text.Texts;
import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.ZipException;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;

/// Zip files in temporary folders. Files keep their places and names, so that a rule finds its
/// helper modules. A name that is unsafe or taken is replaced on disk only: no entry can leave its
/// folder, become a link or overwrite another.
final class UnpackedZips implements AutoCloseable {
  static final int MAX_ENTRY_BYTES = 50_000_000;
  static final long MAX_TOTAL_BYTES = 2_000_000_000L;

  private static final Texts TEXTS = Texts.of(UnpackedZips.class);

  /// Matches what is an ordinary file name on every system. Windows reserves the names of devices.
  private static final Pattern SAFE_NAME =
      Pattern.compile(
          "(?i)(?!(?:con|prn|aux|nul|com.|lpt.) *(?:\\.|$))[\\p{L}\\p{M}\\p{N}_ .,()+-]{1,60}(?<![."
              + " ])");

  private static final Pattern EXTENSION = Pattern.compile("\\.\\w{1,10}\\z");

  private final Wanted wanted;
  private final List<ExitAction> deletions = new ArrayList<>();

  /// The entries of each unpacked folder, under their own names.
  private final Map<Path, List<Item>> listings = new HashMap<>();

  private long totalBytes;
  private int entries;

  UnpackedZips(Wanted wanted) {
    this.wanted = wanted;
  }

  static String reason(IOException e) {
    return e instanceof ZipException ? TEXTS.get("zip.broken") : AtomicFile.reason(e);
  }

  /// Whether unpacking has stopped because there were too many entries or bytes.
  boolean isOverLimit() {
    return entries > SubmissionFolder.MAX_FILES || totalBytes > MAX_TOTAL_BYTES;
  }

  boolean contains(Path folder) {
    return listings.containsKey(folder);
  }

  List<Item> children(Path folder) {
    return listings.computeIfAbsent(folder, _ -> new ArrayList<>());
  }

  /// Returns the folder that holds the archive's entries.
  Path unpack(Path archive) throws IOException {
    try (var channel = Files.newByteChannel(archive);
        var zip = open(archive, channel)) {
      var root = TemporaryFolders.create("submissions");
      deletions.add(new ExitAction(() -> TemporaryFolders.delete(root)));
      listings.put(root, new ArrayList<>());
      var environments =
          Collections.list(zip.getEntries()).stream()
              .map(entry -> ZipName.of(entry).path())
              .filter(name -> name.endsWith("/" + ENVIRONMENT_MARKER))
              .map(name -> name.substring(0, name.lastIndexOf('/') + 1))
              .collect(toSet());
      var folders = new HashMap<>(Map.of("", new Item("", root, "")));
      for (var all = zip.getEntries(); all.hasMoreElements() && !isOverLimit(); ) {
        var entry = all.nextElement();
        var name = ZipName.of(entry);
        var folder = folderOf(name, folders, environments);
        if (folder.problem().isEmpty() && !name.path().endsWith("/")) {
          addFile(folder.content(), name, zip, entry);
        }
      }
      return root;
    }
  }

  /// Commons Compress takes damage in an archive's directory for its end, and would drop the other
  /// entries silently. The JDK refuses such an archive, and encryption and unusual compression too.
  private static ZipFile open(Path archive, SeekableByteChannel channel) throws IOException {
    new java.util.zip.ZipFile(archive.toFile(), ZipName.CODE_PAGE_437).close();
    try {
      return ZipFile.builder().setSeekableByteChannel(channel).get();
    } catch (IOException | IllegalArgumentException e) {
      throw (ZipException) new ZipException(e.getMessage()).initCause(e);
    }
  }

  /// Creates the folders above an entry, and returns the last one or the first that has a problem.
  private Item folderOf(ZipName entry, Map<String, Item> folders, Set<String> environments)
      throws IOException {
    var folder = Objects.requireNonNull(folders.get(""));
    var names = entry.path().split("/", SubmissionFolder.MAX_DEPTH + 2);
    var path = "";
    for (int i = 0; i < names.length - 1 && folder.problem().isEmpty(); i++) {
      path += names[i] + "/";
      var known = folders.get(path);
      if (known == null) {
        var place = Files.createDirectory(freePlace(folder.content(), names[i]));
        var problem = folderProblem(names[i], i, environments.contains(path));
        known = new Item(names[i], place, problem, entry.encodingOf(names[i]));
        folders.put(path, known);
        listings.put(place, new ArrayList<>());
        children(folder.content()).add(known);
      }
      folder = known;
    }
    return folder;
  }

  private static String folderProblem(String name, int depth, boolean isEnvironment) {
    if (depth >= SubmissionFolder.MAX_DEPTH) {
      return TEXTS.get("submissions.too_deep", SubmissionFolder.MAX_DEPTH);
    }
    if (isEnvironment) {
      return TEXTS.get("submissions.environment");
    }
    return SubmissionFolder.isHidden(name) ? TEXTS.get("submissions.hidden") : "";
  }

  private void addFile(Path folder, ZipName zipName, ZipFile zip, ZipArchiveEntry entry) {
    var name = zipName.path().substring(zipName.path().lastIndexOf('/') + 1);
    var place = freePlace(folder, name);
    var problem = "";
    try (var in = zip.getInputStream(entry)) {
      var head = in.readNBytes(HEAD_BYTES);
      if (wanted.byContent().test(head)
          || SubmissionFolder.isZip(name)
          || wanted.byName().test(name)) {
        // The size that an entry declares may be false.
        var rest = in.readNBytes(MAX_ENTRY_BYTES + 1 - head.length);
        totalBytes += head.length + rest.length;
        if (head.length + rest.length > MAX_ENTRY_BYTES) {
          throw new IOException(TEXTS.get("zip.large", MAX_ENTRY_BYTES));
        }
        try (var out = Files.newOutputStream(place, StandardOpenOption.CREATE_NEW)) {
          out.write(head);
          out.write(rest);
        }
      } else {
        problem = wanted.otherwise();
      }
    } catch (IOException e) {
      problem = reason(e);
    }
    var content = problem.isEmpty() ? place : numbered(folder, "");
    children(folder).add(new Item(name, content, problem, zipName.encodingOf(name)));
  }

  /// Counts an entry, and returns a path for it directly inside `folder` that does not exist yet.
  private Path freePlace(Path folder, String name) {
    entries++;
    try {
      if (SAFE_NAME.matcher(name).matches() && !Files.exists(folder.resolve(name))) {
        return folder.resolve(name);
      }
    } catch (InvalidPathException _) {
      // The system's encoding of file names lacks one of the letters.
    }
    var extension = EXTENSION.matcher(name);
    return numbered(folder, extension.find() ? extension.group() : "");
  }

  /// No safe name has a number sign, so this one is free.
  private Path numbered(Path folder, String extension) {
    return folder.resolve("entry#" + entries + extension);
  }

  @Override
  public void close() {
    deletions.forEach(ExitAction::close);
  }
}
