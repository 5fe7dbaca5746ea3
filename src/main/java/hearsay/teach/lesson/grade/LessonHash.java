package hearsay.teach.lesson.grade;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.LocalizedText;
import hearsay.teach.lesson.Page.Task;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.function.Function;
import java.util.zip.CRC32;

/// A hash of what a lesson variant asks and does. It detects an accidental change, not a forgery.
/// Translations, hints, explanations and the layout of the YAML file do not affect it.
///
/// Saved answers store the hash, so its definition is part of their format.
public final class LessonHash {
  private LessonHash() {}

  public static String of(Lesson lesson) {
    return of(lesson, text -> text.in(LocalizedText.ENGLISH));
  }

  /// Returns a hash that also ignores the texts of pages and questions. Those of choices count,
  /// because an answer names a choice by its position.
  public static String withoutWording(Lesson lesson) {
    return of(lesson, _ -> "");
  }

  private static String of(Lesson lesson, Function<LocalizedText, String> wording) {
    var setup = lesson.setup();
    var parts = new ArrayList<String>();
    parts.add(setup.rule().keyword() + " " + setup.topology().text());
    parts.add(setup.nodes() + " " + setup.isLogged());
    if (lesson.hasRounds()) {
      parts.add(setup.gossipMode() + " " + setup.seed());
    }
    for (var page : lesson.pages()) {
      parts.add(wording.apply(page.text()));
      page.commands().forEach(command -> parts.add(command.toString()));
      switch (page.task()) {
        case Task.Read _ -> {}
        case Task.Turn turn -> parts.add(turn.goal().text());
        case Task.Question question -> {
          parts.add(wording.apply(question.text()));
          parts.add(question.answer().text());
          question.options().forEach(option -> parts.add(option.text().in(LocalizedText.ENGLISH)));
        }
      }
    }
    var sum = new CRC32();
    sum.update(TypedText.plain(String.join("\n", parts)).getBytes(UTF_8));
    return HexFormat.of().toHexDigits((int) sum.getValue());
  }
}
