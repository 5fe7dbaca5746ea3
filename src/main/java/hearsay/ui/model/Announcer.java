package hearsay.ui.model;

import hearsay.base.text.ProcessNames;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.run.Scene;
import hearsay.story.Press;
import hearsay.teach.lesson.grade.Score;
import hearsay.teach.practice.Marking;
import hearsay.ui.model.lesson.LessonSpeech;
import hearsay.ui.model.lesson.Lessons.View;
import hearsay.ui.model.lesson.Practice;
import hearsay.ui.model.lesson.ScoreText;
import hearsay.ui.model.lesson.Study;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.narration.SpokenEvents;
import hearsay.ui.model.presentation.ChoiceText;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.presentation.Prediction;
import hearsay.ui.model.presentation.Presentation;
import hearsay.ui.model.rule.RuleStatus;
import hearsay.ui.model.rule.RuleVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import org.jspecify.annotations.Nullable;

/// The source of screen reader announcements. The text of a lesson or story is announced before
/// cluster events. Application thread only.
public final class Announcer {
  /// The maximum number of events announced per frame. A listener could not keep up with more.
  private static final int MAX_EVENTS = 3;

  private static final Pattern ENDS_WITH_PUNCTUATION = Pattern.compile("(?s).*[.?!…]");

  private final ReadOnlyStringWrapper line = new ReadOnlyStringWrapper("");

  /// Lesson lines and verdicts to announce on the next frame.
  private final List<String> waiting = new ArrayList<>();

  private Optional<Object> pressShown = Optional.empty();
  private List<String> boardShown = List.of();

  Announcer() {}

  public ReadOnlyStringProperty lineProperty() {
    return line.getReadOnlyProperty();
  }

  void follow(View before, View now, String language) {
    if (now instanceof View.Playing(var lesson, var progress)) {
      var speech = new LessonSpeech(lesson, language);
      waiting.addAll(
          before instanceof View.Playing(_, var earlier)
              ? speech.newLines(earlier, progress)
              : speech.lines(progress));
    }
  }

  /// Announces a story's words and choices when their press is reached, even if they were also the
  /// last thing said. A board is announced when it changes.
  void follow(Presentation shown, Optional<Prediction> prediction, Scene scene) {
    var heading = shown.words().filter(it -> it.kind() == Press.Kind.SCENE);
    var now = shown.press().<Object>map(it -> List.of(it, scene, heading));
    if (!now.equals(pressShown) && shown.press().isPresent()) {
      var press = shown.press().get();
      int before = waiting.size();
      shown
          .words()
          .filter(_ -> heading.isPresent() || !press.shownText().isEmpty())
          .ifPresent(it -> waiting.add(it.text()));
      prediction
          .map(it -> ChoiceText.spoken(it, press.kind()))
          .or(() -> shown.question().map(it -> ChoiceText.spoken(it, press.kind())))
          .ifPresent(waiting::addAll);
      if (!shown.board().lines().equals(boardShown)) {
        shown.board().lines().stream().filter(it -> !it.isEmpty()).forEach(waiting::add);
      }
      if (waiting.size() > before) {
        line.set("");
      }
    }
    boardShown = shown.board().lines();
    pressShown = now;
  }

  /// Announces a new pick in the question that is shown.
  void follow(Prediction before, Prediction now) {
    if (now.question().equals(before.question()) && !now.pick().equals(before.pick())) {
      announce(now.prompt());
    }
  }

  /// Announces a text, even if it was also the last thing said. An empty one is ignored.
  void announce(String text) {
    if (!text.isEmpty()) {
      line.set("");
      waiting.add(text);
    }
  }

  void announce(Notice notice) {
    announce(notice.text());
    announce(notice.remedy());
  }

  void announce(Score score, Study study) {
    waiting.addAll(new ScoreText(score).spoken());
    study.topicOfLesson().map(study::describe).ifPresent(waiting::add);
  }

  void announce(Practice.@Nullable Attempt attempt) {
    if (attempt != null) {
      var exercise = attempt.handout().exercise();
      var first = exercise.boxes().getFirst().description();
      Stream.of(exercise.task(), exercise.rules(), exercise.format(), first).forEach(waiting::add);
    }
  }

  void announce(@Nullable Marking marking) {
    if (marking != null) {
      waiting.add(marking.headline() + ". " + marking.detail());
    }
  }

  /// Announces each new verdict on the open rule file.
  void follow(@Nullable RuleStatus before, @Nullable RuleStatus now) {
    if (now != null
        && !(now.verdict() instanceof RuleVerdict.Checking)
        && (before == null || !before.verdict().equals(now.verdict()))) {
      waiting.add(now.verdict().headline(now.name()));
    }
  }

  /// Announces lesson text and new events. Link and clock events are omitted if the lesson asks the
  /// student to find a fault, because they would reveal the answer.
  ///
  /// @param omitsValues whether the status describes updates and arrivals by the diagram's labels
  void onFrame(
      List<JournalEntry> fresh, Presentation shown, boolean omitsValues, ProcessNames names) {
    if (fresh.isEmpty() && waiting.isEmpty()) {
      return;
    }
    var events =
        names.draft(() ->
            SpokenEvents.of(
                fresh.stream()
                    .map(JournalEntry::event)
                    .map(event -> shown.hides(Concealed.VERDICTS) ? withoutVerdict(event) : event)
                    .filter(event ->
                        !(omitsValues || shown.hides(Concealed.GRAPH)) || !statesAValue(event))
                    .filter(event ->
                        !shown.hides(Concealed.SETUP)
                            || !(event instanceof JournalEvent.LinkEvent
                                || event instanceof JournalEvent.ClockChanged))
                    .toList(),
                MAX_EVENTS,
                shown.hides(Concealed.STATUS)));
    var lines = new ArrayList<>(waiting);
    waiting.clear();
    events.forEach(event -> lines.add(names.in(event)));
    if (!lines.isEmpty()) {
      line.set(String.join(" ", lines.stream().map(Announcer::sentence).toList()));
    }
  }

  private static JournalEvent withoutVerdict(JournalEvent event) {
    return event instanceof JournalEvent.RequestEnded(var request)
        ? new JournalEvent.RequestEnded(request.asSeenByClient())
        : event;
  }

  private static boolean statesAValue(JournalEvent event) {
    return event instanceof JournalEvent.OperationsApplied
        || event instanceof JournalEvent.FrameDelivered;
  }

  /// Adds a full stop if needed, so that the screen reader pauses.
  private static String sentence(String text) {
    return ENDS_WITH_PUNCTUATION.matcher(text).matches() ? text : text + ".";
  }
}
