package hearsay.teach.lesson.file;

import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.LocalizedText;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.Remark;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.stream.Stream;

/// A static check that a lesson's texts are fully translated and fit on a projector screen.
record TextCheck(Lesson lesson, ParseContext context) {
  private static final int MAX_WORDS = 40;

  void run() {
    var projected = projected().filter(localized -> !localized.isEmpty()).toList();
    projected.forEach(this::checkLength);
    var summary = lesson.summary();
    var all = new ArrayList<>(projected);
    all.addAll(List.of(lesson.teacherNotes(), summary.question(), summary.answer()));
    summary.terms().forEach(term -> all.addAll(List.of(term.name(), term.definition())));
    checkLanguages(all);
  }

  private Stream<LocalizedText> projected() {
    return Stream.of(
            Stream.of(lesson.title(), lesson.idea(), lesson.misconception()),
            lesson.pages().stream().flatMap(TextCheck::projected),
            lesson.harms().stream().map(Remark::text),
            lesson.claims().stream().map(Lesson.Claim::text))
        .flatMap(localized -> localized);
  }

  private static Stream<LocalizedText> projected(Page page) {
    var others =
        switch (page.task()) {
          case Task.Read _ -> Stream.<LocalizedText>of();
          case Task.Turn turn ->
              Stream.concat(turn.hints().stream(), turn.mistakes().stream().map(Remark::text));
          case Task.Question question ->
              Stream.concat(
                  Stream.of(question.text(), question.reveal().text()),
                  question.options().stream()
                      .flatMap(option -> Stream.of(option.text(), option.feedback())));
        };
    return Stream.concat(Stream.of(page.text()), others);
  }

  private void checkLength(LocalizedText localized) {
    localized
        .byLanguage()
        .forEach((language, text) -> {
          int count = text.strip().split("\\s+").length;
          if (count > MAX_WORDS) {
            context.warnAt(
                localized,
                "%d words in %s are too many for one page (limit: %d): split the step in two"
                    .formatted(count, name(language), MAX_WORDS));
          }
        });
  }

  private void checkLanguages(List<LocalizedText> all) {
    var languages = new TreeSet<String>();
    all.forEach(localized -> languages.addAll(localized.byLanguage().keySet()));
    for (var localized : all) {
      for (var language : languages) {
        if (!localized.isEmpty() && !localized.byLanguage().containsKey(language)) {
          context.warnAt(
              localized,
              "the %s translation is missing: add %s: …".formatted(name(language), language));
        }
      }
    }
  }

  private static String name(String language) {
    return Locale.of(language).getDisplayLanguage(Locale.ENGLISH);
  }
}
