package hearsay.ui.shell.mode;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.run.Scene;
import hearsay.run.UnwrittenPress;
import hearsay.story.Lecture;
import hearsay.story.StoryException;
import hearsay.teach.course.Course;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.StudyPlan;
import hearsay.ui.model.lesson.TopicScenes.Forward;
import hearsay.ui.model.presentation.Presentation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Presses commands in a window, and checks what the user sees after each.
final class Invariants {
  /// What a new window shows: at first, and at each press of a lecture that is given straight
  /// through.
  record Reference(Screen first, StudyPlan plan, Map<List<Object>, Screen> presses) {
    static Reference of(Presses user, List<String> lectures) {
      var lab = user.window().lab;
      var reference =
          new Reference(Screen.of(lab), lab.study().planProperty().get(), new HashMap<>());
      for (var press : lectures) {
        do {
          user.find(press).orElseThrow().run();
          user.window().settle();
          press = Presses.NEXT;
        } while (reference.presses.putIfAbsent(pressShown(lab).orElseThrow(), Screen.of(lab))
            == null);
      }
      return reference;
    }
  }

  private static final String[] OF_LECTURE = {
    "words", "concealed", "setup", "notes", "faults", "lesson"
  };

  /// The presses that must not take steps or words out of the editor's text.
  private static final Set<String> KEEPING_TEXT =
      Set.of(Presses.NEXT, Presses.END_COMPARISON, "return", "editor apply", "editor save");

  private final Presses user;
  private final TestWindow window;
  private final LabViewModel lab;
  private final Reference reference;

  /// The press that has asked the open question.
  private String asking = "";

  private boolean hasAsked;

  /// What Practice or a recording covers; null if neither is open, or the user has changed it.
  private Screen covered;

  /// Whether its words were those of an interlude, which lasts only until the next move.
  private boolean hadInterlude;

  /// The text that the user has typed or clicked into a story, and has neither saved nor discarded.
  private String unsaved = "";

  Invariants(Presses user, Reference reference) {
    this.user = user;
    this.reference = reference;
    window = user.window();
    lab = window.lab;
    lab.gate().confirmation().questionProperty().subscribe(text -> hasAsked |= !text.isEmpty());
  }

  /// Identifies the press of a lecture whose run is on the stage.
  private static Optional<List<Object>> pressShown(LabViewModel lab) {
    var outline = lab.timeline().script().outline();
    var scenes = outline.scenes().stream().map(Scene::source).toList();
    // Another delivery order plays the same steps, but is no longer a scene of the lecture.
    boolean isWritten = lab.timeline().run().scene().source() != null;
    return outline.press().map(press -> List.of(scenes, outline.index(), press, isWritten));
  }

  void press(String name) {
    var action = user.find(name).orElse(null);
    if (action == null) {
      return; // a shorter sequence may not get there
    }
    var before = Screen.of(lab);
    var pressBefore = pressShown(lab);
    var storyBefore = lab.timeline().script().story();
    var next = lab.presentation().get().next();
    boolean wasInsidePress = isInsidePress();
    var planBefore = plan();
    var watching = lab.study().scenes().now();
    boolean awaitsPick = watching.isPresent() && lab.picks().isAwaited();
    hadInterlude =
        covered == null ? lab.timeline().script().unwrittenPress().isPresent() : hadInterlude;
    boolean isAgreed = name.equals("answer yes") || name.equals("answer discard");
    var done = isAgreed ? asking : name;
    hasAsked = false;

    action.run();
    window.settle();

    var after = Screen.of(lab);
    boolean isSameStory = storyBefore.equals(lab.timeline().script().story());
    boolean isAsking = !window.question().isEmpty();
    asking = hasAsked ? done : asking;
    // Saving may apply the text before it asks about the file. F2 first leaves Practice or a
    // recording, which loses nothing, and may then ask about the editor behind it.
    boolean actsFirst =
        name.equals("editor save") || (name.equals(Presses.COURSE) && isCovering(before));
    if (name.equals("answer cancel") || (hasAsked && !isAgreed && !actsFirst)) {
      assertThat(after.parts())
          .as("a question or Cancel changes nothing")
          .isEqualTo(before.parts());
    }
    if (!isAsking) {
      checkResult(done, after);
      checkStudy(done, planBefore, before, after);
      checkUnsavedWork(name, before, after, isSameStory);
    }
    user.screens().check(name);
    checkLecture(after);
    checkCover(isAsking ? name : done, before, after);
    if (name.equals(Presses.NEXT)
        && watching.filter(it -> it.forward() == Forward.RETURN).isPresent()) {
      assertThat(lab.steps().scenesProperty().get().canReturn()).as("back in the scene").isFalse();
    } else if (name.equals(Presses.NEXT)
        && next != Presentation.Next.UNPLANNED
        && isSameStory
        && !awaitsPick) {
      // At a refused step, only the words change. From inside a press, Next completes that press.
      assertThat(List.of(pressShown(lab), after.get("words"), isInsidePress()))
          .as("Next goes on with the lecture")
          .isNotEqualTo(List.of(pressBefore, before.get("words"), wasInsidePress));
      // Steps that the editor has shown are kept instead.
      if (next == Presentation.Next.RETURNS && unsaved.isEmpty() && !before.has("editor")) {
        assertThat(lab.timeline().script().unwrittenPress())
            .as("Next says what it has undone")
            .containsInstanceOf(UnwrittenPress.Return.class);
      }
    }
  }

  /// Whether history stands between two steps of one press, as it can under a caption.
  private boolean isInsidePress() {
    int taken = lab.timeline().place().taken();
    return lab.timeline().script().outline().press().filter(it -> taken < it.taken()).isPresent();
  }

  private void checkResult(String press, Screen now) {
    if (press.equals(Presses.RESET)) {
      assertThat(now.parts()).as("the first screen").isEqualTo(reference.first().parts());
      assertThat(lab.timeline().script().outline().nextPress()).isEmpty();
    } else if (press.matches("open (lecture|scene)") || press.startsWith("menu.course/lectures/")) {
      assertThat(now.only("practice", "lesson", "recording", "editor"))
          .as("the lecture has the stage")
          .isEqualTo(reference.first().only("practice", "lesson", "recording", "editor"));
      assertThat(now.has("comparison")).as("the lecture has one cluster").isFalse();
      int scene = press.equals("open scene") ? Presses.SCENE : 0;
      assertThat(pressShown(lab)).hasValueSatisfying(it -> assertThat(it.get(1)).isEqualTo(scene));
    } else if (press.equals("return")) {
      assertThat(lab.steps().scenesProperty().get().canReturn()).as("back in the story").isFalse();
    }
    if (now.get("practice").equals("watching")) {
      assertThat(now.get("recording"))
          .as("the run under the practice banner")
          .isEqualTo(lab.study().practice().attemptProperty().get().handout().title());
    }
  }

  private StudyPlan plan() {
    return lab.study().planProperty().get();
  }

  private void checkStudy(String press, StudyPlan planBefore, Screen before, Screen after) {
    if (press.equals(Presses.FORGET)) {
      assertThat(plan()).as("nothing of the student is left").isEqualTo(reference.plan());
      return;
    }
    for (var topic : Course.TOPICS) {
      var earlier = planBefore.of(topic);
      var now = plan().of(topic);
      assertThat(now.firstUnwatched())
          .as("scenes stay watched")
          .isGreaterThanOrEqualTo(earlier.firstUnwatched());
      assertThat(now.isPassed()).as("guesses and skips pass no lesson").isFalse();
      if (!press.equals(Presses.SOLVE)) {
        assertThat(now.problemsInARow())
            .as("only solving counts")
            .isLessThanOrEqualTo(earlier.problemsInARow());
      }
    }
    if (press.equals(Presses.PICK)) {
      assertThat(after.parts()).as("a pick is no improvisation").isEqualTo(before.parts());
    } else if (press.equals(Presses.CONTINUE)) {
      assertThat(isShown(planBefore.next())).as("Continue opens %s", planBefore.next()).isTrue();
    }
  }

  private boolean isShown(StudyPlan.Next next) {
    var lessons = lab.lessons();
    var lesson = lessons.key().filter(_ -> lessons.isPlaying());
    return switch (next) {
      case StudyPlan.Next.Review(var topic) -> lesson.filter(topic.lesson()::equals).isPresent();
      case StudyPlan.Next.InTopic(var topic, var part) ->
          switch (part) {
            case WATCH ->
                topic.scenes().stream()
                        .anyMatch(it -> it.title().equals(lab.timeline().run().scene().title()))
                    && !lab.modes().get().isSolving();
            case TRY -> lesson.equals(Optional.of(topic.lesson()));
            case PRACTISE ->
                lab.modes().get().isSolving()
                    && topic.problems().equals(Optional.of(lab.study().practice().topic()));
          };
      case StudyPlan.Next.OtherLesson(var key, _) -> lesson.equals(Optional.of(key));
      case StudyPlan.Next.Done _ -> lessons.viewProperty().get() instanceof Lessons.View.Choice;
    };
  }

  private void checkLecture(Screen now) {
    boolean hasStage = !now.has("practice") && !now.has("comparison") && !lab.lessons().isOpen();
    var expected = pressShown(lab).map(reference.presses()::get).filter(_ -> hasStage);
    // The user may have stopped history in the middle of a step.
    var place = lab.timeline().place();
    boolean isInStep =
        place.run().steps().stream()
            .anyMatch(it -> it.begin() < place.position() && place.position() < it.end());
    if (expected.isPresent() && !isInStep) {
      var parts = now.get("lesson").equals("list") ? new String[] {"words"} : OF_LECTURE;
      if (lab.timeline().script().unwrittenPress().isPresent()) { // it takes the place of the words
        parts = Stream.of(parts).filter(it -> !it.equals("words")).toArray(String[]::new);
      }
      assertThat(now.only(parts)).as("a lecture's press").isEqualTo(expected.get().only(parts));
    }
  }

  private void checkCover(String press, Screen before, Screen after) {
    boolean isLeaving = press.equals("practice close") || press.equals(Presses.CLOSE_RECORDING);
    if (!isCovering(before) && isCovering(after)) {
      covered = press.startsWith("practice") || press.startsWith("open ") ? before : null;
    } else if (isLeaving && !isCovering(after) && covered != null) {
      // The list of lessons is a panel, which opening a file closes.
      var changed = new ArrayList<>(List.of("editor", "next"));
      if (covered.get("lesson").equals("list") || after.get("lesson").equals("list")) {
        changed.add("lesson");
      }
      if (hadInterlude) {
        changed.add("words");
      }
      changed.addAll(Screen.PREFERENCES);
      assertThat(after.without(changed)).as("what was behind").isEqualTo(covered.without(changed));
    }
    if (!isCovering(after) || press.equals(Presses.END_COMPARISON)) {
      covered = null;
    }
  }

  private static boolean isCovering(Screen screen) {
    return screen.has("practice") || screen.has("recording");
  }

  private void checkUnsavedWork(String press, Screen before, Screen after, boolean isSameStory) {
    var earlier = (String) before.get("editor");
    var text = (String) after.get("editor");
    boolean isForward = KEEPING_TEXT.contains(press) || press.startsWith("scene ");
    if (isForward && !text.isEmpty() && isSameStory) {
      assertThat(size(text))
          .as("the editor's steps and words")
          .isGreaterThanOrEqualTo(size(earlier));
    }
    if (press.equals("type") || press.startsWith("menu.cluster/updates/node.increment/")) {
      unsaved = !earlier.isEmpty() && size(text) > size(earlier) ? text : unsaved;
    } else if (press.startsWith("answer ")
        ? !press.equals("answer cancel")
        : press.equals("editor save") || (!text.isEmpty() && size(text) < size(earlier))) {
      unsaved = "";
    }
    if (!unsaved.isEmpty()) {
      assertThat(lab.run().mayQuit(() -> {})).as("quits without a question").isFalse();
      lab.gate().confirmation().dismiss();
    }
  }

  /// Counts the steps and words of a text.
  private static int size(String text) {
    try {
      return Lecture.parse(text).scenes().stream()
          .mapToInt(it -> it.steps().size() + it.cues().size())
          .sum();
    } catch (StoryException _) {
      return 0;
    }
  }
}
