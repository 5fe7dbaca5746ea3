package hearsay.base.file;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Who handed in a file, as a learning platform states it in the name of the file or its folder.
///
/// Moodle and Blackboard put a keyword into their names. A student could choose a name like those
/// of Canvas and ILIAS, so these count only if the names beside them agree.
///
/// @param name a full name, a user name, a team or an anonymous participant
/// @param id the platform's number for the submitter, or an empty string
public record StatedSubmitter(String name, String id) {
  private static final int MAX_COURSE_CODE = 4;
  private static final String NO_YEAR = "(?!20[23]\\d(?!\\d))";

  /// `Ben Hazel_107_assignsubmission_file`
  private static final Pattern MOODLE =
      Pattern.compile("(?<name>.+?)_(?<id>\\d+)_assignsubmission_[a-z]+(?:_|$)");

  private static final Pattern ANONYMOUS = Pattern.compile("Participant|Teilnehmer.*|Katılımcı");

  /// `Homework 1_bhazel_attempt_2026-03-01-10-30-00`, where the name includes the title.
  private static final Pattern BLACKBOARD =
      Pattern.compile("(?<name>.+?_.+?)_(?i:attempt|versuch|deneme)_\\d{4}(?:-\\d\\d){5}(?:_|$)");

  /// `hazelben_LATE_107_9001_`, with the numbers of the user and the file, or `hazelben_107_text`.
  /// An anonymous submission has no name.
  private static final Pattern CANVAS =
      Pattern.compile(
          "(?<name>|\\D.*?(?:_\\d\\d?)?)(?:^|(?<=.)_)(?:(?i:late)_)?(?<id>[1-9]\\d*)_"
              + NO_YEAR
              + "(?<file>[1-9]\\d{2,}(?=_)|text$|link$)");

  /// `Hazel_Ben_bhazel_107`
  private static final Pattern ILIAS =
      Pattern.compile(
          "(?=[^_]*\\p{Lu})(?!Group_|Gruppe_|Team_)(?<last>[^_\\d]+)_(?<name>\\p{Lu}\\D+?)_[^_]+_"
              + NO_YEAR
              + "(?<id>[1-9]\\d*)$");

  private static final Pattern ILIAS_PARENT =
      Pattern.compile("(?s)(?:.*/)?(?:Submissions|Abgaben|Team[ _]\\d+)/");

  /// Returns the submitters that the names in one folder state.
  ///
  /// @param folder the folder's path with its final slash, or an empty string
  static Map<SubmittedName, StatedSubmitter> among(String folder, List<SubmittedName> names) {
    var stated = new HashMap<SubmittedName, StatedSubmitter>();
    addIlias(folder, matches(ILIAS, names, SubmittedName::isPlainFolder), stated);
    addCanvas(matches(CANVAS, names, it -> !it.isPlainFolder()), stated);
    addBlackboard(matches(BLACKBOARD, names, _ -> true), stated);
    matches(MOODLE, names, _ -> true).forEach((name, match) -> stated.put(name, moodle(match)));
    return stated;
  }

  private static StatedSubmitter moodle(MatchResult match) {
    var name = match.group("name");
    var id = match.group("id");
    boolean needsId = ANONYMOUS.matcher(name).matches() && !name.endsWith(id);
    return new StatedSubmitter(needsId ? name + " " + id : name, id);
  }

  /// A title and a user name may both contain `_`. The title is the part that all names share.
  private static void addBlackboard(
      Map<SubmittedName, MatchResult> matches, Map<SubmittedName, StatedSubmitter> stated) {
    var all = matches.values().stream().map(it -> it.group("name")).collect(toSet());
    matches.forEach((name, match) -> {
      var text = match.group("name");
      int end = text.lastIndexOf('_');
      while (end >= 0 && !allStartWith(all, text.substring(0, end + 1))) {
        end = text.lastIndexOf('_', end - 1);
      }
      var user = text.substring((end < 0 ? text.lastIndexOf('_') : end) + 1);
      stated.put(name, new StatedSubmitter(user, ""));
    });
  }

  private static boolean allStartWith(Set<String> texts, String prefix) {
    return texts.stream().allMatch(it -> it.startsWith(prefix));
  }

  /// In a real download, a user's number has one name. Once one name shows that the folder is such
  /// a download, any other with those numbers counts, such as a team's or an anonymous one.
  private static void addCanvas(
      Map<SubmittedName, MatchResult> matches, Map<SubmittedName, StatedSubmitter> stated) {
    var namesOfUser = groups(matches, "id", it -> it.group("name"));
    matches.values().removeIf(it -> !isSingle(namesOfUser, it.group("id")));
    if (isCanvas(matches)) {
      matches.forEach((name, match) -> {
        var user = match.group(match.group("name").isEmpty() ? "id" : "name");
        stated.put(name, new StatedSubmitter(user, match.group("id")));
      });
    }
  }

  /// Canvas writes a person's name in lower case, and a file's number has one user. A single name
  /// must not look like a course or a sheet, as in `cs_101_4711_anna` or `blatt_3_4711_anna`.
  private static boolean isCanvas(Map<SubmittedName, MatchResult> matches) {
    var usersOfFile = groups(matches, "file", it -> it.group("id"));
    var personal =
        matches.values().stream()
            .filter(it -> it.group("name").matches("[\\p{Ll}\\p{Lo}]\\P{Lu}*"))
            .filter(it -> !SubmittedName.isForAnyone(it.group("name")))
            .filter(
                it -> it.group("file").matches("\\d+") && isSingle(usersOfFile, it.group("file")))
            .toList();
    return personal.stream().map(it -> it.group("name")).distinct().count() > 1
        || personal.stream()
            .anyMatch(
                it -> it.group("id").length() > 2 && it.group("name").length() > MAX_COURSE_CODE);
  }

  private static void addIlias(
      String folder,
      Map<SubmittedName, MatchResult> matches,
      Map<SubmittedName, StatedSubmitter> stated) {
    matches.values().removeIf(it -> SubmittedName.isForAnyone(it.group("last")));
    var foldersOfUser = groups(matches, "id", MatchResult::group);
    if (foldersOfUser.size() > 1 || ILIAS_PARENT.matcher(folder).matches()) {
      matches.forEach((name, match) -> {
        if (isSingle(foldersOfUser, match.group("id"))) {
          var fullName = match.group("name").replace('_', ' ') + " " + match.group("last");
          stated.put(name, new StatedSubmitter(fullName, match.group("id")));
        }
      });
    }
  }

  private static Map<SubmittedName, MatchResult> matches(
      Pattern pattern, List<SubmittedName> names, Predicate<SubmittedName> isCandidate) {
    var matches = new HashMap<SubmittedName, MatchResult>();
    for (var name : names) {
      var match = pattern.matcher(name.stem());
      if (isCandidate.test(name) && match.lookingAt()) {
        matches.put(name, match.toMatchResult());
      }
    }
    return matches;
  }

  private static Map<String, Set<String>> groups(
      Map<SubmittedName, MatchResult> matches, String key, Function<MatchResult, String> value) {
    return matches.values().stream()
        .collect(groupingBy(it -> it.group(key), mapping(value, toSet())));
  }

  private static boolean isSingle(Map<String, Set<String>> groups, String key) {
    return groups.getOrDefault(key, Set.of()).size() == 1;
  }
}
