package hearsay.base.file;

import hearsay.base.text.Texts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// The files that a class handed in: a folder, a zip file or a single file, with its subfolders and
/// nested zip files. Whatever is not opened is listed with the reason, so nothing is lost.
///
/// Zip files are unpacked to a temporary folder that [#close] deletes.
public final class SubmissionFolder implements AutoCloseable {
  /// The number of leading bytes by which a file's content is recognised.
  public static final int HEAD_BYTES = 4096;

  static final int MAX_FILES = 20_000;
  static final int MAX_DEPTH = 32;

  /// The file that marks a Python virtual environment, which holds other people's programs.
  static final String ENVIRONMENT_MARKER = "pyvenv.cfg";

  private static final Texts TEXTS = Texts.of(SubmissionFolder.class);
  private static final Pattern GENERATED =
      Pattern.compile(
          "(?is)__MACOSX|__pycache__|\\._.*|\\.DS_Store|\\.git|~\\$.*|thumbs\\.db|desktop\\.ini");
  private static final Pattern HIDDEN = Pattern.compile("(?s)\\.[^.].*");

  /// The files that the caller wants to read.
  ///
  /// @param byName accepts a visible file by its name
  /// @param byContent accepts any file by its first [#HEAD_BYTES] bytes
  /// @param otherwise the problem of a file that neither accepts
  public record Wanted(Predicate<String> byName, Predicate<byte[]> byContent, String otherwise) {}

  /// How a name was decoded, from the most to the least certain.
  public enum NameEncoding {
    /// The name is in ASCII, or comes from the file system or a zip file that states its encoding.
    KNOWN,
    UTF_8,
    CODE_PAGE_437
  }

  /// A submitted file, or a folder that was not searched or is empty.
  ///
  /// @param name the path as it was handed in, separated by slashes; a zip file may repeat a name
  /// @param content the file, among the files that were handed in beside it
  /// @param problem why it cannot be used; empty if `content` is a wanted file
  /// @param encoding the least certain one among the names in the path
  public record Item(String name, Path content, String problem, NameEncoding encoding) {
    public Item(String name, Path content, String problem) {
      this(name, content, problem, NameEncoding.KNOWN);
    }

    /// Whether it is hidden or [generated][#isGenerated].
    public boolean isHidden() {
      return SubmissionFolder.isHidden(lastName());
    }

    /// Whether an operating system or a tool made it, so that it is nobody's work.
    public boolean isGenerated() {
      return GENERATED.matcher(lastName()).matches();
    }

    public String lastName() {
      return name.substring(name.lastIndexOf('/') + 1);
    }

    /// Returns the name of the enclosing folder with its final slash, or an empty string.
    public String folder() {
      return name.substring(0, name.lastIndexOf('/') + 1);
    }
  }

  private final Wanted wanted;
  private final UnpackedZips zips;
  private final List<Item> items = new ArrayList<>();
  private int visited;

  public SubmissionFolder(Wanted wanted) {
    this.wanted = wanted;
    zips = new UnpackedZips(wanted);
  }

  public static boolean isZip(String name) {
    return name.toLowerCase(Locale.ROOT).endsWith(".zip");
  }

  static boolean isHidden(String lastName) {
    return HIDDEN.matcher(lastName).matches() || GENERATED.matcher(lastName).matches();
  }

  /// Returns a remark if a zip file does not state the encoding of one of these files' names.
  public static Optional<String> encodingRemark(List<Item> files) {
    return files.stream()
        .filter(it -> it.encoding() != NameEncoding.KNOWN)
        .max(Comparator.comparing(Item::encoding))
        .map(it ->
            TEXTS.get(it.encoding() == NameEncoding.UTF_8 ? "zip.utf8" : "zip.437", it.name()));
  }

  /// Returns all files, sorted by name. The limits apply to all calls together.
  ///
  /// @throws IOException with a message for the user, if the root is unreadable or exceeds a limit
  public List<Item> list(Path root) throws IOException {
    if (!Files.exists(root)) {
      throw new IOException(TEXTS.get("submissions.missing", root));
    }
    items.clear();
    var single = new Item(String.valueOf(root.getFileName()), root, "");
    try {
      if (Files.isDirectory(root) || (isZip(single.name()) && !hasWantedContent(single))) {
        open("", single, 0);
      } else {
        add(single, 0);
      }
    } catch (IOException e) {
      throw new IOException(root + ": " + UnpackedZips.reason(e), e);
    }
    if (isOverLimit()) {
      throw new IOException(
          TEXTS.get("submissions.too_many", root, MAX_FILES, UnpackedZips.MAX_TOTAL_BYTES));
    }
    return items.stream().sorted(Comparator.comparing(Item::name)).toList();
  }

  private boolean isOverLimit() {
    return visited > MAX_FILES || zips.isOverLimit();
  }

  private void open(String prefix, Item parent, int depth) throws IOException {
    if (depth > MAX_DEPTH) {
      throw new IOException(TEXTS.get("submissions.too_deep", MAX_DEPTH));
    }
    var container = parent.content();
    var folder = Files.isDirectory(container) ? container : zips.unpack(container);
    for (var child : zips.contains(folder) ? zips.children(folder) : children(folder)) {
      if (!isOverLimit()) {
        var encoding = Collections.max(List.of(parent.encoding(), child.encoding()));
        add(new Item(prefix + child.name(), child.content(), child.problem(), encoding), depth);
      }
    }
  }

  private static List<Item> children(Path folder) throws IOException {
    try (var files = Files.list(folder)) {
      return files
          .limit(MAX_FILES + 1)
          .map(file -> new Item(String.valueOf(file.getFileName()), file, ""))
          .toList();
    }
  }

  private void add(Item item, int depth) {
    visited++;
    if (hasWantedContent(item)) {
      items.add(item);
      return;
    }
    var problem = item.isHidden() ? TEXTS.get("submissions.hidden") : item.problem();
    var isFile = Files.isRegularFile(item.content());
    if (problem.isEmpty() && (isFile ? isZip(item.name()) : Files.isDirectory(item.content()))) {
      try {
        checkSearchable(item.content(), depth);
        int before = items.size();
        open(item.name() + "/", item, depth + 1);
        if (items.size() > before) {
          return;
        }
        problem = TEXTS.get("submissions.empty");
      } catch (IOException e) {
        problem = UnpackedZips.reason(e);
      }
    } else if (problem.isEmpty() && !(isFile && wanted.byName().test(item.name()))) {
      problem = wanted.otherwise();
    }
    items.add(new Item(item.name(), item.content(), problem, item.encoding()));
  }

  /// A link to a folder is followed only at the top, where the teacher made it.
  static void checkSearchable(Path container, int depth) throws IOException {
    if (Files.exists(container.resolve(ENVIRONMENT_MARKER))) {
      throw new IOException(TEXTS.get("submissions.environment"));
    }
    if (Files.isSymbolicLink(container) && Files.isDirectory(container)) {
      var parent = container.resolveSibling(".").toRealPath();
      if (depth > 0 || parent.startsWith(container.toRealPath())) {
        throw new IOException(TEXTS.get("submissions.link"));
      }
    }
  }

  private boolean hasWantedContent(Item item) {
    if (!item.problem().isEmpty() || !Files.isRegularFile(item.content())) {
      return false;
    }
    try (var in = Files.newInputStream(item.content())) {
      return wanted.byContent().test(in.readNBytes(HEAD_BYTES));
    } catch (IOException _) {
      return false; // reported when the file is read
    }
  }

  @Override
  public void close() {
    zips.close();
  }
}
