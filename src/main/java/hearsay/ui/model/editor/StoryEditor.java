package hearsay.ui.model.editor;

import hearsay.base.text.Texts;
import hearsay.run.RunController;
import hearsay.run.StoryDraft;
import hearsay.story.StoryException;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.message.Confirmation;
import hearsay.ui.model.mode.ModeSwitch;
import hearsay.ui.model.mode.UnsavedWork;
import hearsay.ui.model.presentation.ShownPresentation;
import hearsay.ui.model.steps.StoryPlayer;
import java.nio.file.Path;
import javafx.beans.property.ReadOnlyBooleanProperty;

/// The view model of *Edit story*. It opens and closes the editor, and holds its parts. Application
/// thread only.
public final class StoryEditor {
  private static final Texts TEXTS = Texts.of(StoryEditor.class);

  private final RunController run;
  private final StoryPlayer player;
  private final ModeSwitch modes;
  private final Confirmation confirmation;
  private final StoryText text;
  private final StoryRevisions revisions;

  public StoryEditor(
      RunController run,
      StoryPlayer player,
      ModeSwitch modes,
      ShownPresentation presentation,
      Confirmation confirmation,
      Captions captions) {
    this.run = run;
    this.player = player;
    this.modes = modes;
    this.confirmation = confirmation;
    text = new StoryText(run, player, presentation);
    revisions = new StoryRevisions(run, player, text, confirmation, captions);
  }

  public StoryText text() {
    return text;
  }

  public StoryRevisions revisions() {
    return revisions;
  }

  public StoryAdditions additions() {
    return new StoryAdditions(run, text, revisions);
  }

  public ReadOnlyBooleanProperty shownProperty() {
    return text.shownProperty();
  }

  /// See [StoryText#isAvailable].
  public boolean isAvailable() {
    return text.isAvailable();
  }

  /// Opens the editor. Asks first if that would insert an improvisation in the middle of a scene.
  public void open() {
    run.submit(() -> {
      if (!text.isOpen() && isAvailable() && hasImprovisation()) {
        confirmation.ask(
            TEXTS.phrase("open.insert")::toString,
            TEXTS.phrase("open.insert.yes"),
            this::openNow,
            TEXTS.phrase("open.insert.no"),
            () -> {
              run.returnToStory();
              openNow();
            });
      } else {
        openNow();
      }
    });
  }

  private boolean hasImprovisation() {
    return run.script().outline().isAside()
        && run.draft().extended().stream().anyMatch(StoryDraft.Extension::isInside);
  }

  private void openNow() {
    run.submit(text::open);
  }

  /// Opens the editor on a story that has only the setup shown. Asks first about unsaved edits.
  public void newStory() {
    modes.startNew(() -> player.startEmpty(this::openNow));
  }

  /// Shows the text of a file that cannot be played. It becomes a new story when it is applied.
  void repair(Path file, String content, StoryException wrong) {
    modes.startNew(() -> text.openWrong(file, content, wrong));
  }

  /// Closes the editor. Asks first if that loses text; what was applied stays in the story.
  public void close() {
    modes.protect(
        new UnsavedWork.StoryText(/* isTyped= */ true)::equals,
        () -> {
          hide();
          text.revert();
          revisions.setAddedWords(false);
        });
  }

  /// Takes the editor out of sight. What was typed is there when it opens again, and what was
  /// clicked becomes a part of the story, unlike the steps that are improvised from now on.
  public void hide() {
    if (text.isShown()) {
      run.submit(revisions::adoptClicks);
    }
    text.hide();
  }

  /// Gives up all edits. It also closes the editor, which would show the next story's answers.
  public void forgetEdits() {
    text.hide();
    text.giveUp();
    revisions.setAddedWords(false);
  }

  /// Runs `present` once what is typed has been applied. A lecture that its author has just made is
  /// at its end, and is then presented from its start.
  public void beforePresenting(Runnable present) {
    Runnable rewound =
        () ->
            run.submit(() -> {
              var outline = run.script().outline();
              if (outline.hasWords() && outline.nextPress().isEmpty() && !outline.isAside()) {
                revisions.keepingClicks(() -> run.goToScene(0));
              }
              run.submit(present);
            });
    if (!text.isShown()) {
      present.run();
    } else if (text.isEdited()) {
      revisions.apply(rewound);
    } else {
      rewound.run();
    }
  }

  public void onFrame() {
    text.onFrame();
  }
}
