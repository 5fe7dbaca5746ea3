package hearsay.ui.lesson;

import static hearsay.ui.lesson.PageParts.label;

import hearsay.base.text.Texts;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Task.Question;
import hearsay.teach.lesson.play.ValueText;
import hearsay.teach.lesson.vote.VoteTable;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.Lessons.View;
import hearsay.ui.model.lesson.TeacherNotes;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.VBox;

/// The presenter view: the notes for a lesson's page or a story's press, and what comes next.
/// JavaFX thread only.
public final class NotesPane extends ScrollPane {
  private static final Texts TEXTS = Texts.of(NotesPane.class);

  private static final int MINUTE_SECONDS = 60;

  private final Lessons lessons;

  private final TeacherNotes notes;
  private final ObservableValue<String> words;
  private final Label time = label("", "notes-time");

  /// @param words what the class reads at the moment
  public NotesPane(Lessons lessons, TeacherNotes notes, ObservableValue<String> words) {
    this.words = words;
    this.lessons = lessons;
    this.notes = notes;
    setId("teacherNotes");
    setFitToWidth(true);
    getStyleClass().addAll("lesson-pane", "notes-pane");
    getStylesheets().add(FormControls.styleSheet("lesson.css"));
    Visibility.whileShown(this, lessons.viewProperty()).subscribe((_, _) -> show());
    Visibility.whileShown(this, lessons.votes().stateProperty()).subscribe((_, _) -> show());
    Visibility.whileShown(this, notes.revealedProperty()).subscribe((_, _) -> show());
    words.subscribe((_, _) -> show());
    Visibility.whileShown(this, notes.timeProperty()).subscribe(_ -> showTime());
    Visibility.whileShown(this, notes.storyProperty())
        .subscribe((_, _) -> {
          show();
          setVvalue(0);
        });
    LocalizedBindings.onLanguageChange(this, this::show);
  }

  private void show() {
    var column = FormControls.column("lesson-body");
    if (lessons.viewProperty().get() instanceof View.Playing playing) {
      fill(column, playing);
    } else if (notes.storyProperty().get().isPresent()) {
      fill(column, notes.storyProperty().get().orElseThrow());
    } else {
      column.getChildren().add(time);
      addAsWritten(column, "notes.words", words.getValue());
      column.getChildren().add(label(TEXTS.get("notes.none"), "quiet"));
    }
    setContent(column);
    showTime();
  }

  private void showTime() {
    var now = notes.timeProperty().get();
    var used = clock(now.seconds());
    var minutes = now.plannedMinutes();
    var part = minutes.isEmpty() ? used : TEXTS.get("notes.time", used, minutes.getAsInt());
    time.setText(
        notes.storyProperty().get().isEmpty()
            ? part
            : TEXTS.get("notes.total", part, clock(now.totalSeconds())));
  }

  private static String clock(long seconds) {
    return "%d:%02d".formatted(seconds / MINUTE_SECONDS, seconds % MINUTE_SECONDS);
  }

  /// Adds what could answer a question, or else says that it is hidden.
  private void addIfRevealed(VBox column, Runnable add) {
    if (notes.revealedProperty().get()) {
      add.run();
    } else {
      column.getChildren().add(label(TEXTS.get("notes.hidden"), "quiet"));
    }
  }

  private void fill(VBox column, View.Playing playing) {
    var lesson = playing.lesson();
    column.getChildren().addAll(label(lessons.text(lesson.title()), "lesson-title"), time);
    addIfRevealed(column, () -> addLessonNotes(column, playing));
  }

  private void addLessonNotes(VBox column, View.Playing playing) {
    var lesson = playing.lesson();
    answer(playing).ifPresent(right -> add(column, "notes.answer", right, "notes-answer"));
    add(column, "notes.votes", votes(playing.progress().shownPage()), "notes-answer");
    add(column, "notes.teacher", lessons.text(lesson.teacherNotes()), "lesson-say");
    add(column, "notes.misconception", lessons.text(lesson.misconception()), "lesson-say");
    var next = playing.progress().shownPage() + 1;
    if (next < lesson.pages().size()) {
      addPage(column, lesson.pages().get(next));
    } else if (next == lesson.pages().size()) {
      add(column, "notes.next", lessons.text(lesson.idea()), "lesson-say");
    }
  }

  /// The note comes last, because a long one would push the next press out of view.
  private void fill(VBox column, TeacherNotes.StoryPage page) {
    column.getChildren().addAll(FormControls.label(page.scene(), "lesson-idea"), time);
    addAsWritten(column, "notes.words", words.getValue());
    addIfRevealed(
        column,
        () -> {
          addAsWritten(column, "notes.next", page.next());
          addAsWritten(column, "notes.answer", page.choices());
          addAsWritten(column, "notes.teacher", page.note());
        });
  }

  private void addAsWritten(VBox column, String heading, String text) {
    if (!text.isEmpty()) {
      column
          .getChildren()
          .addAll(
              label(TEXTS.get(heading), "notes-heading"), FormControls.label(text, "lesson-say"));
    }
  }

  private Optional<String> answer(View.Playing playing) {
    var shown = playing.progress().shownPage();
    if (shown >= playing.lesson().pages().size()
        || !(playing.lesson().pages().get(shown).task() instanceof Question question)) {
      return Optional.empty();
    }
    return Optional.ofNullable(playing.progress().visits().get(shown).outcome())
        .map(outcome -> new ValueText(question, lessons::text).of(outcome.key().right()))
        .map(lessons.cluster().names()::in);
  }

  /// Formats the vote counts, one line per finished round. Results hidden from students are
  /// included.
  private String votes(int page) {
    return lessons.votes().vote(page).rounds().stream()
        .map(round ->
            IntStream.range(0, round.votes().size())
                .mapToObj(option -> VoteTable.letter(option) + " " + round.votes().get(option))
                .collect(Collectors.joining(" · ")))
        .collect(Collectors.joining("\n"));
  }

  private void addPage(VBox column, Page page) {
    add(column, "notes.next", lessons.text(page.text()), "lesson-say");
    if (page.task() instanceof Question question) {
      if (!question.text().isEmpty()) {
        column.getChildren().add(label(lessons.text(question.text()), "lesson-say"));
      }
      for (var option : question.options()) {
        column.getChildren().add(label("· " + lessons.text(option.text()), "quiet"));
      }
    }
  }

  private void add(VBox column, String heading, String words, String style) {
    if (!words.isBlank()) {
      column.getChildren().addAll(label(TEXTS.get(heading), "notes-heading"), label(words, style));
    }
  }
}
