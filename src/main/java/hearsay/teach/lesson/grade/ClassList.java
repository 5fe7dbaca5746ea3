package hearsay.teach.lesson.grade;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/// Groups submitted files by student and determines the seed that each student used.
final class ClassList {
  /// Matches seeds of up to three digits, which are too short to be student numbers.
  private static final String SHORT_NUMBER = "-?\\d{1,3}";

  private ClassList() {}

  /// The `--seed` value with which a submitted file is graded.
  ///
  /// @param isGuessed whether the student may have used a different seed
  record SeedChoice(String text, boolean isGuessed) {}

  record Member(String name, List<Submission> files) {
    SeedChoice seed(Submission file) {
      var stated = first(file.seed(), any(files, Submission::seed));
      if (!stated.isEmpty()) {
        return new SeedChoice(stated, files.stream().anyMatch(Submission::isSeedGuessed));
      }
      var stem = file.name().stem();
      var student = any(files, Submission::student);
      var author = first(student, file.name().owner());
      var fits = author.isEmpty() || stem.matches("\\d{4,}") || key(author).contains(key(stem));
      if (file.name().isPlain() && fits) {
        return new SeedChoice(stem, file.item().isNameGuessed());
      }
      return new SeedChoice(first(student, stem, author, name), true);
    }
  }

  /// Groups the files by student and returns the students sorted by name.
  static List<Member> of(List<Submission> files) {
    var groups = new ArrayList<List<Submission>>();
    for (var group : group(files, ClassList::identity)) {
      groups.addAll(group.getFirst().name().ownerId().isEmpty() ? split(group) : List.of(group));
    }
    var students = joinBySeed(groups);
    var namesakes = students.stream().collect(groupingBy(each -> key(rowName(each)), counting()));
    return students.stream()
        .map(
            each -> {
              var name = rowName(each);
              var origin = first(each.getFirst().name().ownerId(), each.getFirst().item().name());
              var isShared = namesakes.getOrDefault(key(name), 0L) > 1;
              return new Member(isShared ? name + " (" + origin + ")" : name, each);
            })
        .sorted(Comparator.comparing(Member::name))
        .toList();
  }

  private static String identity(Submission file) {
    var id = file.name().ownerId();
    var name = key(name(List.of(file)));
    // Only the seed tells that anna-2 is a resubmission while student-2 is not.
    var unnumbered = name.replaceFirst("(?<=.)[ -]\\d{1,2}$", "");
    return id + "/" + (id.isEmpty() && unnumbered.equals(key(file.seed())) ? unnumbered : name);
  }

  /// Returns the student's name for the grades table. If a file contains both a name and a seed,
  /// that name is used instead of the file name.
  private static String rowName(List<Submission> files) {
    return first(
        any(files, file -> file.name().owner()),
        any(files, file -> file.seed().isEmpty() ? "" : file.student()),
        name(files));
  }

  private static String name(List<Submission> files) {
    return first(
        any(files, file -> file.name().owner()),
        any(files, file -> file.name().stem()),
        any(files, Submission::student),
        any(files, ClassList::personalSeed),
        files.getFirst().item().name());
  }

  /// Splits a group of submissions if two files of the same type differ in author, seed or folder.
  private static Collection<List<Submission>> split(List<Submission> files) {
    for (var detail :
        List.<Function<Submission, String>>of(
            file -> key(file.student()),
            file -> key(file.seed()),
            file -> file.name().folder() + "/")) {
      for (var sameType : group(files, Submission::isRecording)) {
        if (sameType.stream().map(detail).filter(text -> !text.isEmpty()).distinct().count() > 1) {
          var byFolder = group(files, file -> file.name().folder());
          return byFolder.size() == 1
              ? group(files, detail)
              : byFolder.stream().flatMap(each -> split(each).stream()).toList();
        }
      }
    }
    return List.of(files);
  }

  /// Groups an answers file with a recording if both have the same seed and no other submission
  /// uses that seed.
  private static List<List<Submission>> joinBySeed(List<List<Submission>> groups) {
    var joined = new ArrayList<List<Submission>>();
    for (var same :
        group(groups, each -> key(first(any(each, ClassList::personalSeed), name(each))))) {
      var files =
          same.stream()
              .flatMap(List::stream)
              .sorted(Comparator.comparing(Submission::isRecording))
              .toList();
      var isPair =
          same.size() == 2
              && any(files, file -> file.name().ownerId()).isEmpty()
              && group(files, Submission::isRecording).containsAll(same);
      joined.addAll(isPair ? List.of(files) : same);
    }
    return joined;
  }

  private static String personalSeed(Submission file) {
    return file.seed().matches(SHORT_NUMBER) ? "" : file.seed();
  }

  private static <T, K> Collection<List<T>> group(List<T> all, Function<T, K> key) {
    return all.stream().collect(groupingBy(key)).values();
  }

  private static String key(String name) {
    return TypedText.fold(name).replaceAll("[_+]", " ").replaceFirst("^0+(?=\\d+$)", "");
  }

  private static String any(List<Submission> files, Function<Submission, String> value) {
    return first(files.stream().map(value).toArray(String[]::new));
  }

  private static String first(String... texts) {
    return Stream.of(texts).filter(text -> !text.isEmpty()).findFirst().orElse("");
  }
}
