package hearsay.teach.lesson.grade;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toSet;

import hearsay.base.file.StatedSubmitter;
import hearsay.base.file.SubmissionFolder;
import hearsay.base.file.SubmissionFolder.Item;
import hearsay.base.file.SubmissionFolder.NameEncoding;
import hearsay.base.file.Submitters;
import hearsay.base.file.Submitters.Submitter;
import hearsay.base.text.PersonNames;
import hearsay.base.text.Texts;
import hearsay.teach.lesson.grade.Submission.Content;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/// Decides who gets a row in a table of marks, under which name and in which order.
///
/// The submitter that a platform states outranks the name in a file, which outranks the path. Doubt
/// leads to two rows for one student rather than to one row for two students.
final class ClassList {
  private static final Texts TEXTS = Texts.of(ClassList.class);

  /// Smaller seeds are too short to be student numbers, and may have been given to a whole class.
  private static final long SMALLEST_PERSONAL_SEED = 1000;

  /// A row of the table.
  ///
  /// @param remarks what the teacher should know about the name
  /// @param files the files to mark; empty if the student handed in only others
  /// @param problem why those others cannot be marked, or an empty string
  record Member(String name, List<String> remarks, List<Submission> files, String problem) {
    /// Returns the seed that `file` states, or else the one that the student's other files state.
    /// Failing that, the student's name and each name in the path are guesses.
    SeedReadings seed(Submission file) {
      var names = Stream.concat(file.names().reversed().stream(), Stream.of(typedName(files)));
      return Stream.concat(Stream.of(file), files.stream())
          .map(Submission::seed)
          .filter(SeedReadings::isStated)
          .findFirst()
          .orElseGet(() -> SeedReadings.guessed(names));
    }
  }

  private final Map<Item, Submission> read = new LinkedHashMap<>();
  private final Map<Item, Submitter> submitterOf = new HashMap<>();
  private final List<Submitter> submitters;

  /// Reads the files, and warns about each that holds nothing to mark.
  ClassList(List<Item> items, Function<Item, Submission> reader, Consumer<String> warn) {
    for (var item : items) {
      var file = reader.apply(item);
      read.put(item, file);
      if (file.content() instanceof Content.Unrelated(var reason)) {
        warn.accept(TEXTS.get("skipped", item.name(), reason));
      }
    }
    var work = work().stream().map(Submission::item).collect(toSet());
    submitters = Submitters.of(items, work::contains);
    submitters.forEach(each -> each.files().forEach(item -> submitterOf.put(item, each)));
  }

  /// Returns the files that may hold answers.
  List<Submission> work() {
    return read.values().stream().filter(Submission::isWork).toList();
  }

  /// Returns a row for each file, except that a recording may join a file of answers.
  List<Member> byFile() {
    var hasFolders = work().stream().map(Submission::folder).distinct().count() > 1;
    var rows = new ArrayList<List<Submission>>();
    for (var files : group(work(), this::certainOwner)) {
      Collection<List<Submission>> own = files.stream().map(List::of).toList();
      own = pair(own, file -> Optional.of(TypedText.fold(String.join("/", file.names()))));
      own = pair(own, ClassList::personalSeed);
      own = pair(own, file -> Optional.of(file.folder()).filter(_ -> hasFolders));
      rows.addAll(pair(own, file -> submitter(file).stated()));
    }
    return members(rows);
  }

  /// Returns a row for the progress files that were handed in together and name the same person.
  List<Member> byPerson() {
    var rows = new ArrayList<List<Submission>>();
    for (var submitter : submitters) {
      var work = files(submitter).stream().filter(Submission::isWork).toList();
      rows.addAll(group(work, this::person));
    }
    return members(rows);
  }

  /// Returns a key for the person in a file, which is the file itself if it names nobody.
  private Object person(Submission file) {
    var stated = submitter(file).stated();
    if (stated.isPresent()
        && file.content() instanceof Content.Progress
        && (file.student().isEmpty() || PersonNames.areSame(stated.get().name(), file.student()))) {
      return stated.get();
    }
    return file.student().isEmpty() ? file.item() : TypedText.fold(file.student());
  }

  /// No clue joins the files of two stated submitters, nor names that only garbling made alike.
  private String certainOwner(Submission file) {
    var submitter = submitter(file);
    boolean isGarbled = file.item().encoding() == NameEncoding.CODE_PAGE_437;
    return submitter.stated().isPresent() || isGarbled ? submitter.path() : "";
  }

  private static Optional<Long> personalSeed(Submission file) {
    var seeds = file.seed().isStated() ? file.seed() : SeedReadings.exactly(file.names().getLast());
    return Optional.of(seeds.likely().getFirst()).filter(seed -> seed >= SMALLEST_PERSONAL_SEED);
  }

  /// Joins answers and a recording if they alone share a clue and state no different seeds.
  private static Collection<List<Submission>> pair(
      Collection<List<Submission>> students, Function<Submission, Optional<?>> clue) {
    var paired = new ArrayList<List<Submission>>();
    for (var same : group(students, each -> clue.apply(each.getFirst()))) {
      var files =
          same.stream()
              .flatMap(List::stream)
              .sorted(Comparator.comparing(Submission::isRecording))
              .toList();
      var seeds = files.stream().flatMap(file -> file.seed().likely().stream().limit(1));
      var isPair =
          same.size() == 2
              && clue.apply(same.getFirst().getFirst()).isPresent()
              && group(files, Submission::isRecording).containsAll(same)
              && seeds.distinct().count() <= 1;
      paired.addAll(isPair ? List.of(files) : same);
    }
    return paired;
  }

  /// Adds the students who have nothing to mark, and names and sorts all rows.
  private List<Member> members(List<List<Submission>> marked) {
    var shared = sharedNames(marked);
    var rows = Stream.concat(marked.stream(), withoutWork()).toList();
    var members = new ArrayList<Member>();
    for (var namesakes : group(rows, files -> TypedText.fold(name(files, shared)))) {
      for (var files : namesakes) {
        var name = name(files, shared);
        var remarks = remarks(files);
        if (namesakes.size() > 1) {
          name += " (" + distinction(files, namesakes) + ")";
          remarks.add(TEXTS.get("remark.namesake"));
        }
        members.add(
            files.getFirst().isWork()
                ? new Member(name, remarks, files, "")
                : new Member(name, remarks, List.of(), problem(submitter(files.getFirst()))));
      }
    }
    members.sort(Comparator.comparing(Member::name, PersonNames.order()));
    return members;
  }

  /// Returns the files of each student who has nothing to mark. A stray file of a student who has a
  /// row gets none of its own.
  private Stream<List<Submission>> withoutWork() {
    var names = work().stream().map(it -> TypedText.fold(it.student())).collect(toSet());
    return submitters.stream()
        .filter(it -> !it.hasWork())
        .map(this::files)
        .filter(files ->
            stated(files).isPresent()
                || typedName(files).isEmpty()
                || !names.contains(TypedText.fold(typedName(files)))
                || otherFolder(files).isPresent());
  }

  private String name(List<Submission> files, Set<String> shared) {
    var name = stated(files).map(StatedSubmitter::name).orElse(typedName(files));
    if (!name.isEmpty()) {
      return name;
    }
    if (files.getFirst().isWork()) {
      var names = files.getFirst().names();
      var own = names.stream().filter(it -> !shared.contains(it)).collect(joining("/"));
      return own.isEmpty() ? String.join("/", names) : own;
    }
    var own = submitter(files.getFirst());
    boolean hasNamesake =
        submitters.stream().filter(it -> it.name().equals(own.name())).count() > 1;
    return hasNamesake ? own.path() : own.name();
  }

  /// Returns the platform's number for the submitter if no namesake has it too, or else the path.
  private String distinction(List<Submission> files, List<List<Submission>> namesakes) {
    var stated = stated(files);
    var first = files.getFirst();
    return stated
        .filter(_ -> namesakes.stream().map(this::stated).filter(stated::equals).count() == 1)
        .map(StatedSubmitter::id)
        .filter(id -> !id.isEmpty())
        .orElse(first.isWork() ? first.path() : submitter(first).path());
  }

  private List<String> remarks(List<Submission> files) {
    var remarks = new ArrayList<String>();
    stated(files)
        .ifPresent(stated ->
            typedNames(files)
                .filter(name -> !PersonNames.areSame(stated.name(), name))
                .forEach(name -> remarks.add(TEXTS.get("remark.other_name", name))));
    otherFolder(files).ifPresent(folder -> remarks.add(TEXTS.get("remark.other_folder", folder)));
    SubmissionFolder.encodingRemark(files.stream().map(Submission::item).toList())
        .ifPresent(remarks::add);
    return remarks;
  }

  /// Finds a folder that is named after somebody else than the files in it.
  private Optional<String> otherFolder(List<Submission> files) {
    return files.stream()
        .map(this::submitter)
        .filter(it -> typedNames(files).anyMatch(it::isFolderOfAnother))
        .map(Submitter::path)
        .findFirst();
  }

  private String problem(Submitter submitter) {
    return submitter.listing(
        item -> file(item).content() instanceof Content.Unrelated(var reason) ? reason : "");
  }

  /// Returns the folder and file names that are in every student's path and so identify nobody.
  private static Set<String> sharedNames(Collection<List<Submission>> students) {
    var shared = new HashSet<String>();
    if (students.size() > 1) {
      students.forEach(each -> shared.addAll(each.getFirst().names()));
      students.forEach(each -> shared.retainAll(each.getFirst().names()));
    }
    return shared;
  }

  private static Stream<String> typedNames(List<Submission> files) {
    return files.stream().map(Submission::student).filter(name -> !name.isEmpty()).distinct();
  }

  private static String typedName(List<Submission> files) {
    return typedNames(files).findFirst().orElse("");
  }

  private Optional<StatedSubmitter> stated(List<Submission> files) {
    return submitter(files.getFirst()).stated();
  }

  private Submitter submitter(Submission file) {
    return Objects.requireNonNull(submitterOf.get(file.item()));
  }

  private List<Submission> files(Submitter submitter) {
    return submitter.files().stream().map(this::file).toList();
  }

  private Submission file(Item item) {
    return Objects.requireNonNull(read.get(item));
  }

  private static <T> Collection<List<T>> group(Collection<T> all, Function<T, Object> key) {
    return all.stream().collect(groupingBy(key, LinkedHashMap::new, toList())).values();
  }
}
