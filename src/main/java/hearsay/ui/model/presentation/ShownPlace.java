package hearsay.ui.model.presentation;

import hearsay.journal.event.Command;
import hearsay.journal.steps.TakenStep;
import hearsay.run.Script;
import hearsay.story.Press;
import hearsay.story.Story;
import hearsay.ui.model.lesson.Lessons;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// All that a [Presentation] needs to know of the place shown.
///
/// @param lesson the page of the open lesson, even if its pane is hidden
/// @param isWhatIf whether a lesson shows a what-if scenario beside the cluster
/// @param isTrace whether the run is another program's log
public record ShownPlace(InStory story, Lessons.View lesson, boolean isWhatIf, boolean isTrace) {

  /// A place in a story.
  ///
  /// @param presses the press that is shown, or after which the user improvised, and the rest of
  ///   its scene; empty if the scene is no story's, and repeats none with another setup
  /// @param question the one that is open at that press, or that it answers
  /// @param isImprovised whether the user's own steps follow that press
  /// @param isAdapted whether a comparison has changed the scene, so that its words may be false
  /// @param hasCues whether the scene has words, notes or `show` lines
  /// @param hasLaterQuestion whether a later scene asks a question
  /// @param next what *Next* will do
  /// @param refusal why the next step has been refused, if it has
  /// @param unwrittenPress the text of the [hearsay.run.UnwrittenPress] shown, if any
  public record InStory(
      List<Press> presses,
      Optional<Press.Question> question,
      SceneRoom room,
      boolean isImprovised,
      boolean isAdapted,
      boolean hasCues,
      boolean hasLaterQuestion,
      Presentation.Next next,
      Optional<String> refusal,
      Optional<String> unwrittenPress) {

    public InStory {
      presses = List.copyOf(presses);
    }

    public static InStory of(Script script) {
      var run = script.place().run();
      var outline = script.outline();
      var all = run.presses();
      var question = questionAfter(outline.pressesSoFar());
      Stream<Command> steps =
          Stream.concat(
              run.scene().steps().stream().map(Story.Entry::command),
              run.steps().stream().map(TakenStep::step));
      return new InStory(
          run.scene().isStory()
              ? all.subList(outline.pressIndex(), all.size())
              : outline.repeatedPresses().stream().map(Press::withoutBoard).toList(),
          question,
          run.scene().cues().isEmpty()
              ? new SceneRoom(
                  question.filter(it -> !it.isRevealed()).stream().toList(),
                  List.of(),
                  0,
                  InsideSubject.ALL)
              : SceneRoom.of(all, steps.toList()),
          outline.press().isEmpty(),
          run.isAdapted(),
          !run.scene().cues().isEmpty(),
          outline.hasLaterQuestion(),
          outline.returnsAtNext()
              ? Presentation.Next.RETURNS
              : outline.press().isPresent() && outline.nextPress().isPresent()
                  ? Presentation.Next.CONTINUES
                  : Presentation.Next.UNPLANNED,
          outline.refusal(),
          script
              .unwrittenPress()
              .map(it ->
                  run.journal()
                      .latest()
                      .names()
                      .in(() -> UnwrittenPressText.of(it, outline.hasWords()))));
    }
  }

  /// Returns the question that the last of some presses asks, tries out or answers. One without
  /// choices is answered by the next `say:` too.
  static Optional<Press.Question> questionAfter(List<Press> presses) {
    var press = presses.getLast();
    if (press.question() != null) {
      return Optional.of(press.question());
    }
    return presses.reversed().stream()
        .skip(press.kind() == Press.Kind.SAY ? 1 : 0)
        .filter(Press::hasWords)
        .findFirst()
        .filter(it -> it.kind() == Press.Kind.ASK && it.question() == null)
        .map(it -> new Press.Question(it.text(), List.of(), press.kind() == Press.Kind.SAY));
  }

  /// Returns the place at one press of a scene that is played by itself, as on a web page.
  public static ShownPlace of(List<Press> scene, List<Story.Entry> steps, int press) {
    var story =
        new InStory(
            scene.subList(press, scene.size()),
            questionAfter(scene.subList(0, press + 1)),
            SceneRoom.of(scene, steps.stream().map(Story.Entry::command).toList()),
            /* isImprovised= */ false,
            /* isAdapted= */ false,
            scene.stream().anyMatch(Press::hasWords),
            /* hasLaterQuestion= */ false,
            press + 1 < scene.size() ? Presentation.Next.CONTINUES : Presentation.Next.UNPLANNED,
            Optional.empty(),
            Optional.empty());
    return new ShownPlace(story, new Lessons.View.Closed(), false, false);
  }
}
