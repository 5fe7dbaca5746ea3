package hearsay.ui.model.editor;

import hearsay.base.text.Texts;
import hearsay.run.Run;
import hearsay.run.RunController;
import hearsay.story.Lecture;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.message.Confirmation;
import hearsay.ui.model.steps.Steps;
import hearsay.ui.model.steps.StoryPlayer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/// Replaces the story on the stage by a new version of its text: one that the user has typed, or
/// one with the steps that they have clicked. Application thread only.
public final class StoryRevisions implements Steps.Edits {
  private static final Texts TEXTS = Texts.of(StoryRevisions.class);

  /// A change of a setup in the story's text.
  private record Change(Lecture before, String after) {}

  private final RunController run;
  private final StoryPlayer player;
  private final StoryText text;
  private final Confirmation confirmation;
  private final Captions captions;

  /// The changes that *Back* undoes, the latest first. Any other move ends that.
  private final Deque<Change> changes = new ArrayDeque<>();

  /// Whether words have been added since the text was last applied. Applying it then shows them.
  private boolean hasAddedWords;

  StoryRevisions(
      RunController run,
      StoryPlayer player,
      StoryText text,
      Confirmation confirmation,
      Captions captions) {
    this.run = run;
    this.player = player;
    this.text = text;
    this.confirmation = confirmation;
    this.captions = captions;
  }

  void setAddedWords(boolean hasSome) {
    hasAddedWords = hasSome;
  }

  /// Plays the text up to the place shown, or from its title if it is another story, or lists its
  /// mistakes. Asks first if the run has a part that a story cannot hold.
  public void apply() {
    apply(() -> {});
  }

  /// Like [#apply()], and runs `then` if the text has been applied.
  void apply(Runnable then) {
    Runnable now = () -> text.parse().ifPresent(story -> play(story, text.pressIn(story), then));
    run.submit(() -> {
      text.update();
      if (text.isShown() && text.parse().isPresent()) {
        if (losesPart()) {
          confirmation.ask(
              TEXTS.phrase("apply.omitted"), TEXTS.phrase("apply.yes"), () -> run.submit(now));
        } else {
          now.run();
        }
      }
    });
  }

  /// Whether applying the text would drop a part of the run.
  boolean losesPart() {
    return text.isOfStoryShown() && !run.draft().omissions().isEmpty();
  }

  /// Whether playing the story again from its text would lose nothing.
  boolean canAdopt() {
    return text.isAvailable()
        && run.draft().omissions().isEmpty()
        && run.script().runs().stream().noneMatch(Run::hasUnsavedBookmarks);
  }

  /// Returns what is typed, if it can be applied without a question.
  private Optional<Lecture> typed() {
    if (text.isOpen()) {
      text.update();
    }
    return text.isShown() && text.isEdited() && text.isOfStoryShown() && canAdopt()
        ? text.parse()
        : Optional.empty();
  }

  /// If the typed lines are wrong, it lists the mistakes and moves in the story as it was.
  @Override
  public void keepingEdits(Runnable next) {
    typed()
        .ifPresent(story -> {
          var draft = run.draft();
          var place = text.pressIn(story).map(_ -> story.align(draft.lecture(), draft.position()));
          play(story, place, () -> {});
        });
    run.submit(() -> keepingClicks(next));
  }

  @Override
  public void keepingClicks(Runnable move) {
    changes.clear();
    if (text.isOpen()) {
      text.update();
    }
    var script = run.script();
    boolean isAside = script.outline().isAside();
    var story =
        clickedStory()
            .filter(_ -> isAside || (!script.place().run().isImprovised() && canAdopt()))
            .orElse(null);
    if (story == null) {
      move.run();
    } else if (story.scenes().size() == script.story().scenes().size()) {
      adopt(story);
      run.submit(move);
    } else {
      // The move concerns the scenes as they are listed, so further ones are added after it.
      var why = run.draft().obstacles();
      if (isAside && script.place().taken() >= script.steps().size()) {
        run.returnToStory();
      }
      run.submit(move);
      run.submit(() -> adopt(story, why));
    }
  }

  /// The story shown with the steps that the editor has added to it, if there are any.
  private Optional<Lecture> clickedStory() {
    var known = run.script().story().text();
    return text.shownDocument().edited().filter(it -> !known.isEmpty() && !known.equals(it.text()));
  }

  /// Makes the steps that the editor has shown a part of the story.
  void adoptClicks() {
    text.follow();
    clickedStory().filter(_ -> canAdopt()).ifPresent(this::adopt);
  }

  /// Makes all that the editor shows the story's text, even if it has had none, and then runs
  /// `then`.
  void adoptAll(Runnable then) {
    typed().ifPresent(story -> play(story, text.pressIn(story), () -> {}));
    run.submit(() -> {
      text.shownDocument()
          .edited()
          .filter(it -> text.isShown() && !it.text().equals(run.script().story().text()))
          .filter(_ -> canAdopt())
          .ifPresent(this::adopt);
      run.submit(then);
    });
  }

  private void adopt(Lecture story) {
    adopt(story, run.draft().obstacles());
  }

  private void adopt(Lecture story, List<String> whyApart) {
    player.start(
        story,
        /* isRevision= */ true,
        () -> whyApart.forEach(why -> captions.showText(TEXTS.phrase("apart", why))));
  }

  /// Shows a version of the story with another setup, until *Back* returns to `before`.
  void change(Lecture before, Lecture after, Runnable done) {
    replace(
        after,
        () -> {
          changes.push(new Change(before, after.text()));
          done.run();
        });
  }

  @Override
  public boolean undoChange() {
    if (changes.isEmpty() || !changes.peek().after().equals(run.draft().text()) || !canAdopt()) {
      return false;
    }
    replace(changes.pop().before(), () -> captions.showText(TEXTS.phrase("change.undone")));
    return true;
  }

  private void replace(Lecture story, Runnable done) {
    player.start(
        story,
        /* isRevision= */ true,
        () -> {
          text.shownDocument().setEdited(story, /* hasText= */ true);
          done.run();
        });
  }

  /// @param place the press to show if words have been added
  private void play(Lecture story, Optional<Lecture.Position> place, Runnable then) {
    var wanted = place.filter(_ -> hasAddedWords);
    var applied = text.whenApplied(story);
    player.start(
        story,
        /* isRevision= */ text.isOfStoryShown(),
        () -> {
          applied.run();
          hasAddedWords = false;
          wanted.ifPresent(this::goTo);
          then.run();
        });
  }

  void goTo(Lecture.Position position) {
    run.submit(() -> {
      if (run.script().outline().index() != position.scene()) {
        run.goToScene(position.scene());
      }
      run.submit(() -> run.goToPress(run.script().place().run().presses().get(position.press())));
    });
  }
}
