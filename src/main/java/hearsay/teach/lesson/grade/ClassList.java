package hearsay.teach.lesson.grade;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Groups submitted files by student. Content outranks the path, and the names in a path are
/// compared but never taken apart. Doubt leads to two rows for one student rather than to one row
/// for two students, so only a recording ever joins a file of answers.
final class ClassList {
  /// Smaller seeds are too short to be student numbers, and may have been given to a whole class.
  private static final long SMALLEST_PERSONAL_SEED = 1000;

  private ClassList() {}

  /// A row of the table.
  ///
  /// @param hasNamesake whether another row has the same name, so that `name` includes the path
  record Member(String name, boolean hasNamesake, List<Submission> files) {
    /// Returns the seed that `file` states, or else the one that the student's other files state.
    /// Failing that, the student's name and each name in the path are guesses.
    SeedReadings seed(Submission file) {
      var names = Stream.concat(file.names().reversed().stream(), Stream.of(student(files)));
      return Stream.concat(Stream.of(file), files.stream())
          .map(Submission::seed)
          .filter(SeedReadings::isStated)
          .findFirst()
          .orElseGet(() -> SeedReadings.guessed(names));
    }
  }

  /// Groups the files by student and returns the students sorted by name.
  static List<Member> of(List<Submission> files) {
    Collection<List<Submission>> students = files.stream().map(List::of).toList();
    students = pair(students, file -> Optional.of(TypedText.fold(String.join("/", file.names()))));
    students = pair(students, ClassList::personalSeed);
    var hasFolders = files.stream().map(Submission::folder).distinct().count() > 1;
    students = pair(students, file -> Optional.of(file.folder()).filter(_ -> hasFolders));
    return named(students);
  }

  /// Names the students whose files are given, and sorts them by name.
  static List<Member> named(Collection<List<Submission>> students) {
    var shared = sharedNames(students);
    Function<List<Submission>, String> name =
        each -> student(each).isEmpty() ? origin(each, shared) : student(each);
    var namesakes =
        students.stream().collect(groupingBy(name.andThen(TypedText::fold), counting()));
    return students.stream()
        .map(each -> {
          var own = name.apply(each);
          var isShared = namesakes.getOrDefault(TypedText.fold(own), 0L) > 1;
          var shown = isShared ? own + " (" + each.getFirst().path() + ")" : own;
          return new Member(shown, isShared, each);
        })
        .sorted(Comparator.comparing(Member::name))
        .toList();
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

  /// Returns the folder and file names that are in every student's path and so identify nobody.
  private static Set<String> sharedNames(Collection<List<Submission>> students) {
    var shared = new HashSet<String>();
    if (students.size() > 1) {
      students.forEach(each -> shared.addAll(each.getFirst().names()));
      students.forEach(each -> shared.retainAll(each.getFirst().names()));
    }
    return shared;
  }

  private static String origin(List<Submission> files, Set<String> shared) {
    var names = files.getFirst().names();
    var own = names.stream().filter(name -> !shared.contains(name)).collect(joining("/"));
    return own.isEmpty() ? String.join("/", names) : own;
  }

  private static String student(List<Submission> files) {
    return files.getFirst().student();
  }

  private static <T> Collection<List<T>> group(Collection<T> all, Function<T, Object> key) {
    return all.stream().collect(groupingBy(key, LinkedHashMap::new, toList())).values();
  }
}
