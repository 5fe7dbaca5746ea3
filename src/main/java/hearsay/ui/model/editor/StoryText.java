package hearsay.ui.model.editor;

import hearsay.base.text.Texts;
import hearsay.run.OpenStory;
import hearsay.run.RunController;
import hearsay.story.Lecture;
import hearsay.story.StoryException;
import hearsay.ui.model.presentation.ShownPresentation;
import hearsay.ui.model.steps.StoryPlayer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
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

/// The text in the editor, which follows the run. What the user types stays in it until it is
/// applied or discarded, even if another story is shown. Application thread only.
public final class StoryText {
  private static final Texts TEXTS = Texts.of(StoryText.class);

  /// Why the text cannot be applied.
  ///
  /// @param line the first wrong one, counted from 1, or 0 if no single line is wrong
  public record Mistake(int line, String message) {}

  private final RunController run;
  private final StoryPlayer player;
  private final ShownPresentation presentation;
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

  /// The story to which the text belongs.
  private StoryDocument owner = new StoryDocument("");

  /// The text without the user's typing.
  private String original = "";

  private List<String> omissions = List.of();
  private List<String> obstacles = List.of();

  /// The state of the run that [#original] describes. Writing a story is too slow for each frame.
  private List<Object> followed = List.of();

  StoryText(RunController run, StoryPlayer player, ShownPresentation presentation) {
    this.run = run;
    this.player = player;
    this.presentation = presentation;
    warnings = new StoryWarnings(run);
  }

  ReadOnlyBooleanProperty shownProperty() {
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

  /// Why the text cannot be applied; null once the text changes.
  public ReadOnlyObjectProperty<@Nullable Mistake> mistakeProperty() {
    return mistake.getReadOnlyProperty();
  }

  /// They are empty while the text has typing that is not checked.
  public StoryWarnings warnings() {
    return warnings;
  }

  /// Whether the editor may be shown, which a lesson or a practice problem forbids.
  boolean isAvailable() {
    return presentation.get().canEditStory();
  }

  /// Identifies the story to which the text belongs. An edit of one cannot be undone in another.
  public Object identity() {
    return owner;
  }

  boolean isOpen() {
    return isOpen;
  }

  boolean isShown() {
    return shown.get();
  }

  String get() {
    return text.get();
  }

  void open() {
    isOpen |= isAvailable();
    update();
  }

  /// Shows the text of a file that cannot be played.
  void openWrong(Path file, String content, StoryException wrong) {
    owner = new StoryDocument("");
    owner.setSaved(file, content);
    original = "";
    type(content);
    isOpen = true;
    update();
    mark(wrong);
  }

  void hide() {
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

  void giveUp() {
    revert();
    documents.values().forEach(StoryDocument::giveUp);
  }

  /// Discards the typing.
  void revert() {
    type(original);
    followed = List.of();
    keepsCaret = false;
  }

  /// The document of the edited text, or else of the story shown.
  StoryDocument document() {
    return isEdited() ? owner : shownDocument();
  }

  StoryDocument shownDocument() {
    return documents.computeIfAbsent(
        run.script().story(), story -> new StoryDocument(story.text()));
  }

  /// Whether the text belongs to the story shown.
  boolean isOfStoryShown() {
    return owner.equals(shownDocument());
  }

  /// Finds the press shown in the text as parsed, or the last words that were typed after it.
  Optional<Lecture.Position> pressIn(Lecture typed) {
    var draft = run.draft();
    return isOfStoryShown() && !draft.lecture().stories().isEmpty()
        ? Optional.of(PressShown.latestIn(draft, typed))
        : Optional.empty();
  }

  /// Reads the text, or lists its mistakes.
  Optional<Lecture> parse() {
    mistake.set(null);
    try {
      var story = Lecture.parse(text.get());
      player.check(story, /* isRevision= */ isOfStoryShown());
      warn(story);
      return Optional.of(story);
    } catch (StoryException wrong) {
      mark(wrong);
      return Optional.empty();
    }
  }

  private void warn(Lecture story) {
    warnings.show(story, owner.staleWords(story));
  }

  private void mark(StoryException wrong) {
    int number = text.get().contains("\n") ? wrong.line() : 1;
    mistake.set(new Mistake(number, String.valueOf(wrong.getMessage())));
  }

  /// Shows why the text cannot be extended.
  void refuse(StoryException why) {
    mistake.set(new Mistake(0, String.valueOf(why.getMessage())));
  }

  /// Returns what to run once the present text, which reads as `story`, is on the stage.
  Runnable whenApplied(Lecture story) {
    var applied = text.get();
    var document = owner;
    return () -> {
      document.isFileAhead &= applied.equals(original);
      documents.values().remove(document);
      documents.put(run.script().story(), document);
      // The editor may close before it has followed the new run.
      document.setEdited(story, /* hasText= */ !story.text().isEmpty());
      original = applied;
      keepsCaret = true;
    };
  }

  void onFrame() {
    if (isOpen && !(run.isBusy() && isAvailable())) {
      update();
    }
  }

  /// Brings the text up to date with the run.
  void update() {
    boolean isShown = isOpen && isAvailable();
    if (isShown) {
      follow();
    }
    status.set(describe());
    shown.set(isShown);
  }

  void follow() {
    var script = run.script();
    var place = script.place();
    var state =
        List.<Object>of(
            script.story(),
            place.run(),
            List.copyOf(place.run().steps()),
            place.run().journal().latest().waiting().size(),
            place.run().journal().latest().isPaused(),
            place.run().journal().latest().requests().open().size(),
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
        warn(draft.lecture());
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
