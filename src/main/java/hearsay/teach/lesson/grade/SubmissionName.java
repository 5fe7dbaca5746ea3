package hearsay.teach.lesson.grade;

import java.util.List;
import java.util.regex.Pattern;

/// The author details found in a submitted file's path. Missing details are empty strings.
///
/// @param owner the student's name according to Moodle or Canvas
/// @param ownerId the student's ID in Moodle or Canvas
/// @param folder the path of the enclosing folder
/// @param stem the file name without words such as "answers" and without text added by a learning
///   platform or browser. If nothing is left, the stem comes from the nearest folder name.
/// @param isPlain whether the stem is the whole original name and looks like a name or number
record SubmissionName(String owner, String ownerId, String folder, String stem, boolean isPlain) {
  private static final Pattern MOODLE =
      Pattern.compile("(.+?)_(\\d+)_assignsubmission_[a-z]+_?(.*)");
  private static final Pattern CANVAS =
      Pattern.compile("(?i)(\\D*?)_(?:late_)?(\\d+)_(?:\\d{3,}_(.+?)(?:-\\d{1,2})?|text|link)");
  private static final String EXTENSIONS = "(?i)(?:\\.(?:txt|hearsay|zip|html|pdf|docx|rtf))+$";
  private static final String COPY =
      "(?i)(?:[ +]?\\(\\d+\\)|[ _-]v\\d| (?:- )?(?:copy|kopie|kopya))+$";
  private static final String GENERIC =
      "answers?|homework|hw|assignment|solutions?|submissions?|session|recordings?|hearsay|quiz"
          + "|untitled|final|late|antworten|hausaufgaben?|aufgabe|abgaben?|blatt|übung"
          + "|l(?:ö|oe)sung(?:en)?|cevaplar|yanıtlar|[öo]dev|new text document|neues textdokument";
  private static final Pattern PLAIN = Pattern.compile("[\\p{L}\\p{M} .'-]+|\\p{L}*\\p{Nd}+");

  static SubmissionName parse(String path, String lessonId) {
    var generic =
        "(?iu)(?<!\\p{L})(?:%s|%s)(?:[ _-]?\\d{1,2})?(?![\\p{L}\\d])"
            .formatted(Pattern.quote(lessonId), GENERIC);
    var owner = "";
    var ownerId = "";
    var stem = "";
    var isPlain = false;
    for (var segment : path.split("/", -1)) {
      var original = TypedText.plain(segment).replaceFirst(EXTENSIONS, "");
      for (var platform : List.of(MOODLE, CANVAS)) {
        var match = platform.matcher(original);
        if (ownerId.isEmpty() && match.matches()) {
          ownerId = match.group(2);
          owner = match.group(1).isEmpty() ? ownerId : match.group(1);
          original = match.group(3) == null ? "" : match.group(3);
          stem = "";
        }
      }
      original = original.replaceFirst(COPY, "").strip();
      var rest = original.replaceAll(generic, "");
      isPlain = rest.equals(original) && PLAIN.matcher(rest).matches();
      rest = rest.equals(original) ? rest : rest.replaceAll("^[ _+.-]+|[ _+.-]+$", "");
      stem = rest.isEmpty() ? stem : rest;
    }
    var folder = path.substring(0, Math.max(0, path.lastIndexOf('/')));
    return new SubmissionName(owner, ownerId, folder, stem, isPlain);
  }
}
