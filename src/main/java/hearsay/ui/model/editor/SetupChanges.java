package hearsay.ui.model.editor;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.run.Run;
import hearsay.run.RunController;
import hearsay.story.Lecture;
import hearsay.story.Press;
import hearsay.story.Renaming;
import hearsay.story.SetupLines;
import hearsay.story.StoryException;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.setup.ClusterChoice;
import hearsay.ui.model.steps.StoryPlayer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.value.ObservableValue;

/// What another rule, logs or names mean for a story's text. Each first plays as a variation of the
/// scene, which leaves the text alone. New names are then kept at once, and anything else only if
/// the author says so. Application thread only.
public record SetupChanges(
    RunController run,
    StoryPlayer player,
    StoryEditor editor,
    WarningNotice warnings,
    Captions captions,
    ObservableValue<Boolean> isPresenting)
    implements ClusterChoice.Author {
  private static final Texts TEXTS = Texts.of(SetupChanges.class);

  private interface Edit {
    Lecture make(Lecture lecture, int scene, ClusterSettings before, ClusterSettings after)
        throws StoryException;
  }

  @Override
  public void beforeVariation(Runnable vary) {
    editor.revisions().adoptAll(vary);
  }

  @Override
  public List<Caption.Run> afterVariation() {
    var outline = run.script().outline();
    var scene = outline.scenes().get(outline.index());
    var source = scene.source();
    if (!run.script().place().run().isTrial()
        || isPresenting.getValue()
        || source == null
        || source.first() > 0) {
      return List.of();
    } else if (editor.text().isShown() && scene.presses().size() == 1) {
      keep(); // the scene has nothing yet that its setup could falsify
      return List.of();
    }
    return edited(SetupLines::change).isEmpty()
        ? List.of()
        : List.of(
            new Caption.Run(TEXTS.phrase("change.keep"), () -> run.submit(this::keep)),
            new Caption.Run(TEXTS.phrase("change.repeat"), () -> run.submit(this::repeat)));
  }

  private void keep() {
    boolean hasWords = run.script().outline().hasWords();
    change(
        SetupLines::change,
        kept -> {
          captions.showText(TEXTS.phrase(hasWords ? "change.kept.words" : "change.kept"));
          warnings.onChanged(kept);
        });
  }

  private void repeat() {
    var first = run.script().outline().scenes().getFirst().setup().rule();
    int taken = run.script().place().taken();
    int story = run.draft().lecture().scenes().get(run.draft().position().scene()).story();
    change(
        (lecture, scene, before, after) -> SetupLines.repeat(lecture, first, scene, before, after),
        longer -> {
          int scene = (int) longer.scenes().stream().filter(it -> it.story() <= story).count();
          int press = Press.indexAt(longer.scenes().get(scene).presses(), taken, 0);
          editor.revisions().goTo(new Lecture.Position(scene, press));
          run.submit(() -> captions.showText(TEXTS.phrase("change.repeated", scene + 1)));
        });
  }

  private void change(Edit edit, Consumer<Lecture> done) {
    var before = run.draft().lecture();
    edited(edit)
        .ifPresentOrElse(
            after -> editor.revisions().change(before, after, () -> done.accept(after)),
            () -> captions.showText(TEXTS.phrase("change.refused")));
  }

  /// Returns the story with the setup of the trial shown, unless that is the same or invalid.
  private Optional<Lecture> edited(Edit edit) {
    var trial = run.script().place().run();
    var outline = run.script().outline();
    var draft = run.draft();
    var before = outline.scenes().get(outline.index()).setup();
    if (!trial.isTrial() || !editor.revisions().canAdopt()) {
      return Optional.empty();
    }
    try {
      var after =
          edit.make(draft.lecture(), draft.position().scene(), before, trial.scene().setup());
      player.check(after, /* isRevision= */ true);
      return Optional.of(after).filter(it -> !it.text().equals(draft.text()));
    } catch (StoryException _) {
      return Optional.empty(); // a later step of the scene does not suit the setup
    }
  }

  /// Finds the new names for the place shown.
  public interface Naming {
    Renaming at(Run.Place place) throws StoryException;
  }

  /// Gives a node or a side another name.
  ///
  /// @param done takes the reason why that is not possible, or else an empty text
  public void rename(String old, String typed, Naming naming, Consumer<String> done) {
    beforeVariation(() -> {
      var text = editor.text();
      if (text.isShown() && text.isEdited() && text.mistakeProperty().get() != null) {
        done.accept(TEXTS.get("change.mistakes")); // the typed lines would keep the old name
        return;
      }
      try {
        var draft = run.draft();
        var renaming = naming.at(run.script().place());
        var place = run.script().place().run();
        if (place.scene().source() != null || place.isTrial()) {
          var _ =
              renaming.in(draft.lecture(), draft.lecture().scenes().get(draft.position().scene()));
        }
        // A rename during an improvisation is a part of it.
        boolean isKept = text.isShown() || !run.script().outline().isAside();
        run.vary(
            renaming,
            () -> {
              text.shownDocument().noteRenamed(Renaming.asWord(old), Renaming.asWord(typed));
              keepNames(draft.lecture(), isKept);
              done.accept("");
            },
            done);
      } catch (StoryException refused) {
        done.accept(String.valueOf(refused.getMessage()));
      }
    });
  }

  private void keepNames(Lecture before, boolean isKept) {
    var after = run.draft().lecture();
    if (isKept && run.script().place().run().isTrial() && editor.revisions().canAdopt()) {
      editor.revisions().change(before, after, () -> warnings.onChanged(after));
    } else {
      warnings.onChanged(after);
    }
  }
}
