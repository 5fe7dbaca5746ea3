package hearsay.base.file;

import hearsay.base.file.SubmissionFolder.Item;
import hearsay.base.file.SubmissionFolder.NameEncoding;
import hearsay.base.text.PersonNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Groups a class's files by who handed them in, judging by their paths.
///
/// Each file, folder or archive in the class's folder is one student's, and those that are named
/// alike are the same student's. That folder may lie inside others, or be one of several groups.
public final class Submitters {
  /// A lone folder with more pieces of work than this is a group's.
  private static final int MAX_VERSIONS = 2;

  private static final int MAX_LISTED_FILES = 5;

  /// What one student handed in.
  ///
  /// @param path the path of the student's first file, folder or archive
  /// @param name its last name, without extensions
  /// @param hasWork whether one of the files can be marked
  /// @param stated who a learning platform says it is
  public record Submitter(
      String path,
      String name,
      List<Item> files,
      boolean hasWork,
      Optional<StatedSubmitter> stated) {
    public Submitter {
      files = List.copyOf(files);
    }

    /// Whether this is a folder or archive that somebody named by hand, and not after `student`.
    public boolean isFolderOfAnother(String student) {
      var owner = new SubmittedName(name, true).personalWords();
      return stated.isEmpty()
          && files.getFirst().name().startsWith(path + "/")
          && !owner.isEmpty()
          && !PersonNames.areCompatible(owner, student)
          && !PersonNames.areCompatible(name, student);
    }

    /// Lists the first few files, each with what `problem` says about it.
    public String listing(Function<Item, String> problem) {
      return files.stream()
          .sorted(Comparator.comparing(Item::isHidden))
          .limit(MAX_LISTED_FILES)
          .map(file -> file.name() + ": " + problem.apply(file))
          .collect(Collectors.joining("; ", "", files.size() > MAX_LISTED_FILES ? "; …" : ""));
    }
  }

  /// A file or folder, with all the files at or below it.
  private record Entry(
      String parent, SubmittedName name, List<Item> files, Optional<StatedSubmitter> stated) {
    String path() {
      return parent + name.text();
    }

    List<Entry> children() {
      return entries(path() + "/", files);
    }

    /// Returns the characters outside ASCII if they may be garbled. Any of them may be a letter.
    String garbled() {
      boolean isGarbled = files.getFirst().encoding() == NameEncoding.CODE_PAGE_437;
      return isGarbled ? name.text().replaceAll("\\p{ASCII}", "") : "";
    }
  }

  private final Predicate<Item> isWork;
  private final List<Submitter> found = new ArrayList<>();

  private Submitters(Predicate<Item> isWork) {
    this.isWork = isWork;
  }

  /// Returns the students. Files that are nobody's work, such as a README or `__MACOSX` beside the
  /// students' folders, are left out.
  ///
  /// @param isWork accepts the files that can be marked
  public static List<Submitter> of(List<Item> items, Predicate<Item> isWork) {
    var submitters = new Submitters(isWork);
    submitters.addClass(entries("", items));
    return List.copyOf(submitters.found);
  }

  private static List<Entry> entries(String parent, List<Item> files) {
    var byName = new LinkedHashMap<SubmittedName, List<Item>>();
    for (var file : files) {
      var parts = file.name().substring(parent.length()).split("/", 2);
      byName
          .computeIfAbsent(new SubmittedName(parts[0], parts.length > 1), _ -> new ArrayList<>())
          .add(file);
    }
    var visible = byName.keySet().stream().filter(it -> !SubmissionFolder.isHidden(it.text()));
    var stated = StatedSubmitter.among(parent, visible.toList());
    return byName.entrySet().stream()
        .map(it ->
            new Entry(
                parent, it.getKey(), it.getValue(), Optional.ofNullable(stated.get(it.getKey()))))
        .toList();
  }

  private void addClass(List<Entry> all) {
    if (isOneProject(all)) {
      add(all);
      return;
    }
    var entries = all.stream().filter(it -> hasWork(it) || !it.name().isExtra()).toList();
    boolean areGroups = areGroups(entries);
    // Names such as hw_1_2026_anna.py look like Canvas's, but would all have the same submitter.
    boolean isOnePrefix =
        entries.stream()
                .filter(it -> it.stated().isEmpty())
                .map(Entry::name)
                .filter(SubmittedName::isUpload)
                .map(SubmittedName::owner)
                .distinct()
                .count()
            == 1;
    var byOwner = new LinkedHashMap<Object, List<Entry>>();
    for (var entry : entries) {
      if (holdsStudents(entry, entries, areGroups)) {
        addClass(entry.children());
      } else {
        byOwner.computeIfAbsent(owner(entry, isOnePrefix), _ -> new ArrayList<>()).add(entry);
      }
    }
    for (var own : byOwner.values()) {
      // Two folders are two students, however alike their names are.
      if (own.stream()
          .allMatch(it ->
              it.name().isFolder()
                  && it.stated().isEmpty()
                  && !it.name().isUpload()
                  && !SubmissionFolder.isZip(it.path()))) {
        own.forEach(it -> add(List.of(it)));
      } else {
        add(own);
      }
    }
  }

  /// Returns a key that the entries of one student share.
  private static Object owner(Entry entry, boolean isOnePrefix) {
    if (entry.stated().isPresent()) {
      return entry.stated().get();
    }
    var name = entry.name();
    return (isOnePrefix && name.isNumbered() ? name.ownerByWords() : name.owner())
        + entry.garbled();
  }

  private void add(List<Entry> own) {
    var first = own.getFirst();
    var files = own.stream().flatMap(it -> it.files().stream()).toList();
    found.add(
        new Submitter(
            first.path(),
            first.name().stem(),
            files,
            files.stream().anyMatch(isWork),
            first.stated()));
  }

  /// Whether the only work lies in `src`, or has a name such as `counter.py` and no other name
  /// beside it could be a student's.
  private boolean isOneProject(List<Entry> entries) {
    if (entries.stream().filter(this::hasWork).count() != 1) {
      return false;
    }
    var work = entries.stream().filter(this::hasWork).findFirst().orElseThrow().name();
    return work.isFolder()
        ? work.text().equals("src")
        : work.isAnonymous()
            && entries.stream()
                .map(Entry::name)
                .allMatch(
                    it -> it.equals(work) || it.isExtra() || (it.hasExtraWord() && !it.isUpload()));
  }

  private boolean holdsStudents(Entry entry, List<Entry> siblings, boolean areGroups) {
    if (!entry.name().isFolder()) {
      return false;
    }
    var children = entry.children();

    if (entry.stated().isPresent()
        || entry.name().isUpload()
        || children.stream().allMatch(it -> it.name().isExtra() && !hasWork(it))) {
      return false;
    }
    var uploads = children.stream().map(Entry::name).filter(SubmittedName::isUpload);
    return siblings.size() == 1
        || holdsDownload(entry)
        || uploads.map(SubmittedName::owner).distinct().count() > 1
        || (areGroups && looksLikeGroup(entry))
        || (children.stream().filter(Submitters::isPersonalFolder).count() > 1
            && (areGroups || siblings.stream().filter(it -> it.name().isFolder()).count() == 1));
  }

  /// Whether a platform states the submitter of everything in a folder, or of several things.
  private boolean holdsDownload(Entry folder) {
    var parts =
        folder.children().stream().filter(it -> hasWork(it) || !it.name().isExtra()).toList();
    long stated =
        parts.stream()
            .filter(it -> it.stated().isPresent() || (it.name().isFolder() && holdsDownload(it)))
            .count();
    return stated > 1 || (stated == 1 && parts.size() == 1);
  }

  /// One student's folder can look like a group too. So most of the folders must, and unlike the
  /// parts of students' projects, the members of groups have different names.
  private boolean areGroups(List<Entry> entries) {
    var worked = entries.stream().filter(this::hasWork).toList();
    var groups = worked.stream().filter(this::looksLikeGroup).toList();
    var members =
        groups.stream()
            .flatMap(it -> it.children().stream())
            .filter(this::hasWork)
            .map(Entry::name)
            .toList();
    return 2 * groups.size() > worked.size()
        && 2 * members.stream().distinct().count() > members.size()
        && (groups.size() > 1 || members.size() > MAX_VERSIONS);
  }

  private boolean looksLikeGroup(Entry entry) {
    if (!entry.name().isFolder()) {
      return false;
    }
    var named = entry.children().stream().filter(it -> !it.name().isAnonymous()).toList();
    var folders = named.stream().filter(Submitters::isPersonalFolder).toList();
    return named.stream().filter(this::hasWork).count() > 1
        || (folders.size() > 1 && folders.stream().anyMatch(this::hasWork));
  }

  private static boolean isPersonalFolder(Entry entry) {
    return entry.name().isFolder() && !entry.name().isAnonymous();
  }

  private boolean hasWork(Entry entry) {
    return entry.files().stream().anyMatch(isWork);
  }
}
