package hearsay.ui.model.lesson;

import hearsay.base.text.ProcessNames;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.LocalizedText;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Form;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.play.PageVisit;
import hearsay.teach.lesson.play.Phase;
import hearsay.teach.lesson.play.Progress;
import hearsay.teach.lesson.play.SummarySection;
import hearsay.teach.lesson.play.ValueText;
import hearsay.ui.model.lesson.Lessons.View;
import java.text.MessageFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;

/// The text of a lesson's pages in reading order, for screen readers.
public record LessonSpeech(Lesson lesson, String language) {
  /// Returns the lines that appeared when the lesson advanced from `before` to `now`.
  public List<String> newLines(Progress before, Progress now) {
    var news = new ArrayList<>(lines(now));
    if (before.shownPage() == now.shownPage()) {
      news.removeAll(lines(before));
    }
    return news;
  }

  public List<String> lines(Progress progress) {
    var pages = lesson.pages();
    int shown = progress.shownPage();
    if (shown == pages.size()) {
      return progress.isReview() ? List.of() : summary(progress.isModelAnswerShown());
    }
    var lines = new ArrayList<String>();
    if (progress.isReview()) {
      var key = pages.get(shown).task() instanceof Task.Turn ? "review.task" : "review.question";
      lines.add(say(key, progress.placeInReview(), progress.review().size()));
      var earlier = new ShownPage(new View.Playing(lesson, progress)).earlierWords(language);
      if (!earlier.isEmpty()) {
        lines.add(say("earlier", String.join(" ", earlier)));
      }
      lines.add(text(pages.get(shown).text()));
    } else {
      lines.add(say("page", shown + 1, pages.size(), text(pages.get(shown).text())));
    }
    var phase = progress.isPast() ? Phase.READY : progress.phase();
    if (phase != Phase.ENTERING) {
      var visit = progress.visits().get(shown);
      switch (pages.get(shown).task()) {
        case Task.Read _ -> {}
        case Task.Turn turn -> add(lines, turn, visit, phase);
        case Task.Question question -> add(lines, question, visit, phase, progress);
      }
    }
    return lines;
  }

  private List<String> summary(boolean isModelAnswerShown) {
    var summary = lesson.summary();
    var lines = new ArrayList<>(List.of(say("idea", text(lesson.idea()))));
    if (!summary.terms().isEmpty()) {
      lines.add(SummarySection.TERMS.heading(language) + ":");
    }
    summary.terms().forEach(term -> lines.add(text(term.name()) + ": " + text(term.definition())));
    add(lines, SummarySection.QUESTION, summary.question());
    add(lines, SummarySection.ANSWER, isModelAnswerShown ? summary.answer() : LocalizedText.NONE);
    add(lines, SummarySection.REFERENCE, summary.reference());
    return lines;
  }

  private void add(List<String> lines, SummarySection section, LocalizedText text) {
    if (!text.isEmpty()) {
      lines.add(section.heading(language) + ": " + text(text));
    }
  }

  private void add(List<String> lines, Task.Turn turn, PageVisit visit, Phase phase) {
    if (phase == Phase.TURN) {
      lines.add(say("turn"));
      turn.hints().stream()
          .limit(visit.hints())
          .forEach(hint -> lines.add(say("hint", text(hint))));
    } else {
      lines.add(say(visit.isSolutionShown() ? "solved" : visit.hasMistake() ? "mistaken" : "done"));
    }
  }

  private void add(
      List<String> lines, Task.Question question, PageVisit visit, Phase phase, Progress progress) {
    if (phase == Phase.ASKING) {
      lines.add(text(question.text()));
      for (int option = 0; option < question.options().size(); option++) {
        var text = text(question.options().get(option).text());
        lines.add(
            question.form() == Form.CHOICE ? say("option", (char) ('A' + option), text) : text);
      }
      if (progress.isReview() || isFirst(question)) {
        lines.add(say("answer." + question.form().name().toLowerCase(Locale.ROOT)));
      }
    }
    var values = new ValueText(question, this::text);
    var names = new ProcessNames(lesson.setup().names());
    if (visit.answer() != null) {
      lines.add(say("said", names.in(values.of(visit.answer().prediction()))));
    }
    var outcome = visit.outcome();
    if (outcome != null) {
      var because = text(outcome.feedback());
      if (outcome.isRight()) {
        lines.add(say("right"));
        lines.add(because);
      } else {
        lines.add(say("happened", names.in(values.of(outcome.key().right()))));
        lines.add(because.isEmpty() ? "" : say("because", because));
      }
      lines.add(text(question.reveal().text()));
    }
    lines.removeIf(String::isBlank);
  }

  /// Whether no earlier question in the lesson takes the same form of answer as `question`.
  /// Instructions for entering an answer are spoken only once for each form.
  private boolean isFirst(Task.Question question) {
    return lesson.pages().stream()
        .map(Page::task)
        .filter(task -> task instanceof Task.Question other && other.form() == question.form())
        .findFirst()
        .filter(question::equals)
        .isPresent();
  }

  private String text(LocalizedText words) {
    return words.in(language).strip();
  }

  private String say(String key, Object... parts) {
    var locale = Locale.of(language);
    var pattern = ResourceBundle.getBundle("hearsay.ui.model.speech", locale).getString(key);
    return new MessageFormat(pattern, locale).format(parts);
  }
}
