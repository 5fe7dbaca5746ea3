package hearsay.ui.model.editor;

import hearsay.base.text.Phrase;
import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.run.OpenStory;
import hearsay.run.Run;
import hearsay.run.RunController;
import hearsay.run.StoryDraft;
import hearsay.story.Lecture;
import hearsay.story.LectureWriter;
import hearsay.story.SetupLines;
import hearsay.story.StoryException;
import hearsay.story.WordsTemplate;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.message.Confirmation;
import hearsay.ui.model.mode.ModeSwitch;
import hearsay.ui.model.mode.UnsavedWork;
import hearsay.ui.model.presentation.ShownPresentation;
import hearsay.ui.model.steps.Steps;
import hearsay.ui.model.steps.StoryPlayer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import org.jspecify.annotations.Nullable;

/// The view model of *Edit story*. The text follows the run. What the user types stays in it until
/// it is applied or discarded, even if another story is shown. Application thread only.
public final class StoryEditor implements Steps.Edits {
  private static final Texts TEXTS = Texts.of(StoryEditor.class);

  /// Why the text cannot be applied.
  ///
  /// @param line the first wrong one, counted from 1, or 0 if no single line is wrong
  public record Mistake(int line, String message) {}

  private final RunController run;
  private final StoryPlayer player;
  private final ModeSwitch modes;
  private final ShownPresentation presentation;
  private final Confirmation confirmation;
  private final Captions captions;
  private final Map<OpenStory, StoryDocument> documents = new WeakHashMap<>();
  private final ReadOnlyBooleanWrapper shown = new ReadOnlyBooleanWrapper();
  private final ReadOnlyStringWrapper text = new ReadOnlyStringWrapper("");
  private final ReadOnlyIntegerWrapper line = new ReadOnlyIntegerWrapper(1);
  private final ReadOnlyStringWrapper status = new ReadOnlyStringWrapper("");
  private final ReadOnlyObjectWrapper<@Nullable Mistake> mistake = new ReadOnlyObjectWrapper<>();
  private final StoryWarnings warnings;
  private boolean isOpen;

  /// Whether the text was just applied, which leaves the caret where the user is working.
  private boolean keepsCaret;

  /// Whether words have been added since the text was last applied. Applying it then shows them.
  private boolean hasAddedWords;

  /// The story to which the text belongs.
  private StoryDocument owner = new StoryDocument("");

  /// The text without the user's typing.
  private String original = "";

  private List<String> omissions = List.of();
  private List<String> obstacles = List.of();

  /// The state of the run that [#original] describes. Writing a story is too slow for each frame.
  private List<Object> followed = List.of();

  public StoryEditor(
      RunController run,
      StoryPlayer player,
      ModeSwitch modes,
      ShownPresentation presentation,
      Confirmation confirmation,
      Captions captions) {
    this.captions = captions;
    this.run = run;
    this.player = player;
    this.modes = modes;
    this.presentation = presentation;
    this.confirmation = confirmation;
    warnings = new StoryWarnings(run);
  }

  public ReadOnlyBooleanProperty shownProperty() {
    return shown.getReadOnlyProperty();
  }

  public ReadOnlyStringProperty textProperty() {
    return text.getReadOnlyProperty();
  }

  /// The line of the place shown, counted from 1. Typing and applying do not change it.
  public ReadOnlyIntegerProperty lineProperty() {
    return line.getReadOnlyProperty();
  }

  /// Says whether the text is complete, applied and saved.
  public ReadOnlyStringProperty statusProperty() {
    return status.getReadOnlyProperty();
  }

  /// What [#apply] has found; null once the text changes.
  public ReadOnlyObjectProperty<@Nullable Mistake> mistakeProperty() {
    return mistake.getReadOnlyProperty();
  }

  /// The warnings of the text, one on each line; empty while it has typing that is not checked.
  public ReadOnlyStringProperty warningsProperty() {
    return warnings.textProperty();
  }

  public StoryWarnings warnings() {
    return warnings;
  }

  /// Whether the editor may be shown, which a lesson or a practice problem forbids.
  public boolean isAvailable() {
    return presentation.get().canEditStory();
  }

  /// Opens the editor. Asks first if that would insert an improvisation in the middle of a scene.
  public void open() {
    run.submit(() -> {
      if (!isOpen && isAvailable() && hasImprovisation()) {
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
    run.submit(() -> {
      isOpen |= isAvailable();
      update();
    });
  }

  /// Opens the editor on a story that has only the setup shown. Asks first about unsaved edits.
  public void newStory() {
    modes.startNew(() -> player.startEmpty(this::openNow));
  }

  /// Shows the text of a file that cannot be played. It becomes a new story when it is applied.
  void repair(Path file, String content, StoryException wrong) {
    modes.startNew(() -> {
      owner = new StoryDocument("");
      owner.setSaved(file, content);
      original = "";
      type(content);
      isOpen = true;
      update();
      mark(wrong);
    });
  }

  /// Closes the editor. Asks first if that loses text; what was applied stays in the story.
  public void close() {
    modes.protect(
        new UnsavedWork.StoryText(/* isTyped= */ true)::equals,
        () -> {
          hide();
          revert();
        });
  }

  /// Takes the editor out of sight. What was typed is there when it opens again, and what was
  /// clicked becomes a part of the story, unlike the steps that are improvised from now on.
  public void hide() {
    if (shown.get()) {
      run.submit(() -> {
        follow();
        clickedStory().filter(_ -> canAdopt()).ifPresent(this::adopt);
      });
    }
    isOpen = false;
    shown.set(false);
  }

  /// Takes the whole text after the user has changed it.
  public void type(String typed) {
    text.set(typed);
    mistake.set(null);
    warnings.clear();
  }

  /// Whether the text has changes that are not applied.
  public boolean isEdited() {
    return !text.get().equals(original);
  }

  boolean hasUnsavedTyping() {
    return isEdited() && !text.get().equals(owner.savedText);
  }

  /// Returns the documents with typed or clicked edits that are in no file.
  List<StoryDocument> unsavedDocuments() {
    if (isOpen && !run.isStarting()) {
      update();
    }
    return Stream.concat(
            Stream.of(owner).filter(_ -> hasUnsavedTyping()),
            documents.values().stream().filter(it -> it.unsaved().isPresent()))
        .distinct()
        .toList();
  }

  /// Gives up all edits. It also closes the editor, which would show the next story's answers.
  public void forgetEdits() {
    isOpen = false;
    shown.set(false);
    revert();
    documents.values().forEach(StoryDocument::giveUp);
  }

  /// If the typed lines are wrong, it lists the mistakes and moves in the story as it was.
  @Override
  public void keepingEdits(Runnable next) {
    applyTyped((draft, story) -> story.align(draft.lecture(), draft.position()));
    run.submit(() -> keepingClicks(next));
  }

  /// Applies what is typed, if that is possible without a question.
  ///
  /// @param place finds the press to show if words have been added
  private void applyTyped(BiFunction<StoryDraft, Lecture, Lecture.Position> place) {
    if (isOpen) {
      update();
    }
    var typed =
        shown.get() && isEdited() && owner.equals(shownDocument()) && canAdopt()
            ? parse()
            : Optional.<Lecture>empty();
    typed.ifPresent(story -> play(story, draft -> place.apply(draft, story), () -> {}));
  }

  @Override
  public void keepingClicks(Runnable move) {
    if (isOpen) {
      update();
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
    return shownDocument().edited().filter(it -> !known.isEmpty() && !known.equals(it.text()));
  }

  /// Whether playing the story again from its text would lose nothing.
  boolean canAdopt() {
    return isAvailable()
        && run.draft().omissions().isEmpty()
        && run.script().runs().stream().noneMatch(Run::hasUnsavedBookmarks);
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

  /// Runs a rename, which makes the story's text an unsaved edit. It belongs in a press.
  ///
  /// A rename changes the very lines among which typed ones are placed, so those are applied first.
  /// If they are wrong, it only lists the mistakes.
  public void renaming(Runnable rename) {
    applyTyped(PressShown::latestIn);
    run.submit(() -> {
      if (!(shown.get() && isEdited() && mistake.get() != null)) {
        renameNow(rename);
      }
    });
  }

  private void renameNow(Runnable rename) {
    var document = shownDocument();
    var story = run.script().story();
    var before = story.text();
    rename.run();
    followed = List.of();
    if (!story.text().equals(before)) {
      document.setEdited(story.lecture(), /* hasText= */ true);
    }
  }

  private void revert() {
    type(original);
    followed = List.of();
    keepsCaret = false;
    hasAddedWords = false;
  }

  /// The document of the edited text, or else of the story shown.
  StoryDocument document() {
    return isEdited() ? owner : shownDocument();
  }

  StoryDocument shownDocument() {
    return documents.computeIfAbsent(
        run.script().story(), story -> new StoryDocument(story.text()));
  }

  /// Plays the text up to the place shown, or from its title if it is another story, or lists its
  /// mistakes. Asks first if the run has a part that a story cannot hold.
  public void apply() {
    apply(() -> {});
  }

  /// Like [#apply()], and runs `then` if the text has been applied.
  public void apply(Runnable then) {
    Runnable now = () -> applyNow(then);
    run.submit(() -> {
      update();
      if (shown.get() && parse().isPresent()) {
        loss()
            .ifPresentOrElse(
                question ->
                    confirmation.ask(question, TEXTS.phrase("apply.yes"), () -> run.submit(now)),
                now);
      }
    });
  }

  /// Runs `present` once what is typed has been applied. A lecture that its author has just made is
  /// at its end, and is then presented from its start.
  public void beforePresenting(Runnable present) {
    Runnable rewound =
        () ->
            run.submit(() -> {
              var outline = run.script().outline();
              if (outline.hasWords() && outline.nextPress().isEmpty() && !outline.isAside()) {
                keepingClicks(() -> run.goToScene(0));
              }
              run.submit(present);
            });
    if (!shown.get()) {
      present.run();
    } else if (isEdited()) {
      apply(rewound);
    } else {
      rewound.run();
    }
  }

  /// Changes the setup of the scene shown in the text, because the author of a story wants no
  /// second scene. Returns false if the editor shows no such text, or its steps would not suit the
  /// change. It belongs in a press.
  public boolean changeSetup(UnaryOperator<ClusterSettings> change) {
    var scene = run.script().place().run().scene();
    var source = scene.source();
    if (!shown.get() || source == null || source.first() > 0 || run.comparison().isPresent()) {
      return false;
    }
    update();
    try {
      var typed = Lecture.parse(text.get());
      var draft = run.draft();
      if (!isOfStoryShown() || !canAdopt()) {
        return false;
      }
      int index = typed.align(draft.lecture(), draft.position()).scene();
      var changed = SetupLines.change(typed, index, scene.setup(), change.apply(scene.setup()));
      player.check(changed, /* isRevision= */ true);
      type(changed.text());
      apply();
      return true;
    } catch (StoryException _) {
      return false;
    }
  }

  /// Inserts the line for a sentence after the press shown, and after any words typed there.
  ///
  /// @param atWords takes the position in the text at which the user types
  public void addWords(IntConsumer atWords) {
    add(/* isQuestion= */ false, atWords);
  }

  /// Like [#addWords], for a question and its choices.
  public void addQuestion(IntConsumer atWords) {
    add(/* isQuestion= */ true, atWords);
  }

  private void add(boolean isQuestion, IntConsumer atWords) {
    run.submit(() -> {
      update();
      parse().ifPresent(story -> add(story, isQuestion, atWords));
    });
  }

  private void add(Lecture story, boolean isQuestion, IntConsumer atWords) {
    var after = isOfStoryShown() ? PressShown.latestIn(run.draft(), story) : story.end();
    try {
      boolean hasGossip = PressShown.hasGossip(run.script().place());
      var template =
          isQuestion
              ? WordsTemplate.question(story, after, hasGossip)
              : WordsTemplate.words(story, after, hasGossip);
      hasAddedWords = true;
      if (template.base().lines().count() > story.text().lines().count()) {
        // As typing, a divided line would conflict with that of a step clicked at the same place.
        type(template.base());
        apply(() -> add(isQuestion, atWords));
      } else {
        type(template.text());
        atWords.accept(template.caret());
      }
    } catch (StoryException noPlace) {
      mistake.set(new Mistake(0, String.valueOf(noPlace.getMessage())));
    }
  }

  /// Whether the text is an edit of the story shown, which has a press to find in it.
  private boolean isOfStoryShown() {
    return owner.equals(shownDocument()) && !run.draft().lecture().stories().isEmpty();
  }

  /// Ends the text with an empty scene that has the current setup, and shows that scene.
  ///
  /// @param atTitle takes the position of the title in the text, before the scene starts
  public void addScene(IntConsumer atTitle) {
    run.submit(() -> {
      update();
      parse().ifPresent(story -> addScene(story, atTitle));
    });
  }

  private void addScene(Lecture story, IntConsumer atTitle) {
    try {
      var first = run.script().outline().scenes().getFirst().setup().rule();
      var longer = LectureWriter.addScene(story, first, run.setup());
      var last = longer.stories().getLast().prose().text();
      int end = longer.text().length() - last.length() + last.indexOf(':') + 1;
      type(new StringBuilder(longer.text()).insert(end, ' ').toString());
      atTitle.accept(end + 1);
      apply(() -> run.goToScene(run.script().outline().scenes().size() - 1));
    } catch (StoryException tooLarge) {
      mistake.set(new Mistake(0, String.valueOf(tooLarge.getMessage())));
    }
  }

  /// Returns the question to ask if applying the text would drop a part of the run.
  Optional<Phrase> loss() {
    return owner.equals(shownDocument()) && !run.draft().omissions().isEmpty()
        ? Optional.of(TEXTS.phrase("apply.omitted"))
        : Optional.empty();
  }

  /// Reads the text, or lists its mistakes.
  Optional<Lecture> parse() {
    mistake.set(null);
    try {
      var story = Lecture.parse(text.get());
      player.check(story, /* isRevision= */ owner.equals(shownDocument()));
      warnings.show(story, List.of());
      return Optional.of(story);
    } catch (StoryException wrong) {
      mark(wrong);
      return Optional.empty();
    }
  }

  private void mark(StoryException wrong) {
    int number = text.get().contains("\n") ? wrong.line() : 1;
    mistake.set(new Mistake(number, String.valueOf(wrong.getMessage())));
  }

  private void applyNow(Runnable then) {
    parse().ifPresent(story -> play(story, draft -> PressShown.latestIn(draft, story), then));
  }

  /// @param place finds the press to show if words have been added
  private void play(Lecture story, Function<StoryDraft, Lecture.Position> place, Runnable then) {
    var wanted = hasAddedWords && isOfStoryShown() ? place.apply(run.draft()) : null;
    var applied = text.get();
    var document = owner;
    Runnable done =
        () -> {
          if (!applied.equals(original)) {
            document.isFileAhead = false;
          }
          documents.values().remove(document);
          documents.put(run.script().story(), document);
          // The editor may close before it has followed the new run.
          document.setEdited(story, /* hasText= */ !story.text().isEmpty());
          original = applied;
          hasAddedWords = false;
          if (wanted != null) {
            goTo(wanted);
          }
          then.run();
          keepsCaret = true;
        };
    player.start(story, /* isRevision= */ owner.equals(shownDocument()), done);
  }

  private void goTo(Lecture.Position position) {
    run.submit(() -> {
      if (run.script().outline().index() != position.scene()) {
        run.goToScene(position.scene());
      }
      run.submit(() -> run.goToPress(run.script().place().run().presses().get(position.press())));
    });
  }

  public void onFrame() {
    if (isOpen && !(run.isBusy() && isAvailable())) {
      update();
    }
  }

  private void update() {
    boolean isShown = isOpen && isAvailable();
    if (isShown) {
      follow();
    }
    status.set(describe());
    shown.set(isShown);
  }

  private void follow() {
    var script = run.script();
    var place = script.place();
    var state =
        List.<Object>of(
            script.story(),
            place.run(),
            List.copyOf(place.run().steps()),
            place.run().journal().latest().waiting().size(),
            place.run().journal().latest().isPaused(),
            run.stage(),
            place.taken(),
            script.outline().pressIndex());
    if (isAvailable() && document().equals(shownDocument()) && !state.equals(followed)) {
      followed = state;
      var draft = run.draft();
      owner = shownDocument();
      omissions = draft.omissions();
      obstacles = draft.obstacles();
      owner.setEdited(draft.lecture(), /* hasText= */ !script.story().text().isEmpty());
      if (isEdited()) {
        merge(draft.text(), draft.line());
      } else {
        original = draft.text();
        type(original);
        warnings.show(draft.lecture(), List.of());
        if (!keepsCaret) {
          line.set(draft.line());
        }
      }
      keepsCaret = false;
    }
  }

  private void merge(String draft, int place) {
    // A scene that outgrows a story leaves the draft, but the typed lines still need its steps.
    boolean hasLostScene = !omissions.isEmpty() && draft.length() < original.length();
    if (!hasLostScene && !draft.equals(original)) {
      var merged = DraftMerge.merge(original, text.get(), draft, place);
      original = draft;
      type(merged);
    }
  }

  private String describe() {
    if (!obstacles.isEmpty()) {
      return TEXTS.get("apart", obstacles.getFirst());
    } else if (isEdited()) {
      return TEXTS.get("status.edited");
    } else if (!omissions.isEmpty()) {
      return TEXTS.get("status.omitted", omissions.getFirst());
    } else if (owner.file != null && original.equals(owner.savedText)) {
      return TEXTS.get("status.saved", String.valueOf(owner.file.getFileName()));
    }
    return TEXTS.get(owner.unsaved().isEmpty() ? "status.following" : "status.applied");
  }
}
