package hearsay.ui.shell.keys;

import hearsay.engine.crdt.Operation;
import hearsay.teach.lesson.Page.Form;
import hearsay.ui.graph.GraphView;
import hearsay.ui.graph.RenameLayer;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.ShownPage;
import hearsay.ui.model.mode.WindowMode;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.settings.KeyChoice;
import hearsay.ui.model.settings.KeyCommand;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionList;
import hearsay.ui.shell.action.Modifiers;
import hearsay.ui.shell.action.Shortcut;
import hearsay.ui.shell.help.CommandPalette;
import hearsay.ui.shell.help.HelpController;
import hearsay.ui.shell.help.KeyTranslator;
import hearsay.ui.shell.help.Overlays;
import hearsay.ui.shell.pane.StoryPane;
import hearsay.ui.shell.presenter.KeyStrip;
import hearsay.ui.shell.presenter.Projection;
import hearsay.ui.shell.presenter.TeacherPen;
import java.util.Optional;
import java.util.Set;
import javafx.event.Event;
import javafx.event.EventHandler;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ComboBoxBase;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.Slider;
import javafx.scene.control.Spinner;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.InputMethodEvent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/// The window's keyboard dispatcher. Shortcuts work regardless of focus, except for keys that the
/// focused control needs.
public final class LabKeys {
  private final LabViewModel viewModel;
  private final Overlays panels;
  private final GraphView graph;
  private final TeacherPen pen;
  private final KeyStrip strip;
  private final Timeline timeline;
  private final Projection projection;
  private final PracticeKeys practice;
  private final QuestionKeys question;

  /// Whether the last key press went to a pending question.
  private boolean isForQuestion;

  /// Whether the last key press ran a command, in which case its typed character is discarded.
  private boolean isHandled;

  /// Whether an input method is composing text and therefore needs all keys.
  private boolean isComposing;

  /// Whether the user last acted with the keyboard, and not with the mouse or a remote. Only then
  /// may a menu or a panel keep the arrows, because a remote has no key that would close it.
  private boolean isAtKeyboard;

  private final KeyTranslator reader = new KeyTranslator();
  private final ActionList actions;
  private final HeldKeys held = new HeldKeys();
  private final EventHandler<KeyEvent> inMenu = this::pressedInMenu;
  private @Nullable Scene installedIn;

  public LabKeys(
      LabViewModel viewModel,
      Overlays panels,
      GraphView graph,
      ActionList actions,
      TeacherPen pen,
      KeyStrip strip,
      Projection projection) {
    this.viewModel = viewModel;
    this.panels = panels;
    this.graph = graph;
    this.actions = actions;
    this.pen = pen;
    this.strip = strip;
    this.projection = projection;
    timeline = viewModel.timeline();
    practice =
        new PracticeKeys(viewModel.modes(), viewModel.study().practice(), actions, projection);
    question = new QuestionKeys(viewModel.gate().confirmation());
  }

  public void install(Scene scene) {
    installedIn = scene;
    scene.addEventFilter(KeyEvent.KEY_PRESSED, event -> pressed(scene, event));
    scene.addEventFilter(KeyEvent.KEY_RELEASED, event -> released(scene, event));
    scene.addEventFilter(KeyEvent.KEY_TYPED, event -> typed(scene, event));
    scene.addEventFilter(
        InputMethodEvent.INPUT_METHOD_TEXT_CHANGED,
        event -> isComposing = !event.getComposed().isEmpty());
    scene.addEventFilter(MouseEvent.MOUSE_PRESSED, _ -> isAtKeyboard = false);
    // A key released in another window sends no event here.
    scene.windowProperty().flatMap(Window::focusedProperty).subscribe(any -> held.clear());
  }

  /// Lets a remote close an open menu, which gets the keys before the window does.
  public void watch(ContextMenu menu) {
    menu.removeEventFilter(KeyEvent.KEY_PRESSED, inMenu);
    menu.addEventFilter(KeyEvent.KEY_PRESSED, inMenu);
  }

  private void pressedInMenu(KeyEvent event) {
    if (installedIn != null && !practice.isActive()) {
      pressedOnRemote(installedIn, event, reader.translate(event));
    }
  }

  private void pressedInPractice(KeyEvent event, KeyCode code) {
    var action = practice.action(event, code).filter(_ -> !isComposing);
    isHandled = panels.blankProperty().get() || action.isPresent();
    if (isHandled) {
      event.consume();
      if (!held.press(event, code) && !panels.unblank()) {
        action.ifPresent(Runnable::run);
      }
    }
  }

  /// Offers a key to the pending question, and returns whether it was taken. A key that is held
  /// down after answering stays taken, so that Esc does not go on to close what is behind the card.
  private boolean pressedInQuestion(Scene scene, KeyEvent event, KeyCode code) {
    var action = question.action(scene, event).filter(_ -> !isQuestionCovered(scene, code));
    isForQuestion = action.isPresent() || (isForQuestion && held.isDown(event));
    if (isForQuestion) {
      isHandled = true;
      event.consume();
      if (!held.press(event, code)) {
        action.ifPresent(Runnable::run);
      }
    }
    return isForQuestion;
  }

  /// Whether something that was opened after the question needs the key.
  private boolean isQuestionCovered(Scene scene, KeyCode code) {
    return isComposing
        || panels.blankProperty().get()
        || OpenMenus.exist()
        || OpenMenus.isForBar(scene, code)
        || CommandPalette.isOpen(scene);
  }

  private void pressed(Scene scene, KeyEvent event) {
    if (OpenMenus.isLeavingBar(event)) {
      event.consume();
      return;
    }
    var code = reader.translate(event);
    if (pressedInQuestion(scene, event, code)) {
      return;
    }
    if (practice.isActive()) {
      pressedInPractice(event, code);
      return;
    }
    if (pressedOnRemote(scene, event, code)) {
      return;
    }
    if (Modifiers.isShortcut(event) && actions.find(Shortcut.of(event, code)).isPresent()) {
      closeMenus();
    }
    if (isForSidePicker(scene, code)) {
      isHandled = false;
      return;
    }
    if (panels.unblank()
        || OpenMenus.exist()
        || OpenMenus.isForBar(scene, code)
        || isSwallowedByPartitions(code)
        || panels.keyRebinder().handleKey(code)) {
      isHandled = true;
      event.consume();
      return;
    }
    // On some layouts, ? is a shifted digit.
    var isForOthers =
        isComposing
            || StoryPane.needs(scene.getFocusOwner(), code)
            || CommandPalette.isOpen(scene)
            || Modifiers.of(event) == Modifiers.OTHER
            || reader.character(event).equals("?")
            || (isEditingText(scene)
                && !Modifiers.isShortcut(event)
                && !bypassesTextInput(scene, code));
    if (isForOthers) {
      isHandled = false;
    } else if (code == KeyCode.PLUS && event.getCode().isDigitKey()) {
      resendAsPlus(event);
    } else {
      var isAlias = KeyChoice.current().isBackQuoteAlias(code.getName());
      dispatch(scene, event, isAlias ? KeyCode.BACK_QUOTE : code);
    }
  }

  /// Runs the command of a remote's key, after closing whatever is in its way. Returns whether the
  /// key was one.
  private boolean pressedOnRemote(Scene scene, KeyEvent event, KeyCode code) {
    var command = RemoteKeys.meaning(event, code).filter(_ -> isForRemote(scene, code));
    if (command.isEmpty()) {
      isAtKeyboard = true;
      return false;
    }
    isAtKeyboard = false;
    isHandled = true;
    event.consume();
    if (!held.press(event, code) && !panels.unblank()) {
      closeMenus();
      RenameLayer.cancel(scene.getFocusOwner());
      OpenMenus.leaveBar(scene);
      CommandPalette.closeIfOpen(scene);
      panels.helpShownProperty().set(false);
      viewModel.appearance().controlsShownProperty().set(false);
      viewModel.lessons().closeList();
      var action = actions.find(Shortcut.of(command.get())).filter(Action::isEnabled);
      action.ifPresent(Action::run);
      action.ifPresent(it -> strip.show(event, code, it.text().get()));
    }
    return true;
  }

  /// Whether a key of [RemoteKeys#meaning] has that meaning now. It does while presenting and in a
  /// story, unless the user is typing, or moving through a menu or a panel with the keyboard.
  private boolean isForRemote(Scene scene, KeyCode code) {
    if (!followsRemote()
        || picksChoice(code)
        || isComposing
        || panels.keyRebinder().isWaiting()
        || StoryPane.needs(scene.getFocusOwner(), code)) {
      return false;
    } else if (code == KeyCode.PAGE_DOWN || code == KeyCode.PAGE_UP) {
      return true;
    } else if (CommandPalette.isOpen(scene)) {
      return code.isArrowKey() && !isAtKeyboard;
    } else if (RenameLayer.isUntouched(scene.getFocusOwner())) {
      return code.isArrowKey();
    } else if (isEditingText(scene)) {
      // A lesson focuses these fields by itself, and a remote cannot leave them.
      return scene.getFocusOwner() instanceof TextInputControl field
          && (field.getStyleClass().contains("vote-hands")
              || (field.getStyleClass().contains("answer-number")
                  && (!code.isArrowKey() || field.getLength() == 0)));
    }
    var owner = scene.getFocusOwner();
    var hasTabbedToPane = (owner instanceof Slider || isInPane(owner)) && owner.isFocusVisible();
    return !code.isArrowKey()
        || !isAtKeyboard
        || !(hasTabbedToPane
            || OpenMenus.exist()
            || OpenMenus.isForBar(scene, code)
            || viewModel.lessons().viewProperty().get() instanceof Lessons.View.Choice
            || panels.partitionShownProperty().get()
            || panels.helpShownProperty().get());
  }

  private boolean followsRemote() {
    return projection.isOn() || viewModel.modes().get() instanceof WindowMode.Presenting;
  }

  /// Replaces the press of a digit key that types +, because the views zoom by key code.
  private static void resendAsPlus(KeyEvent event) {
    event.consume();
    Event.fireEvent(
        event.getTarget(),
        new KeyEvent(
            KeyEvent.KEY_PRESSED,
            KeyEvent.CHAR_UNDEFINED,
            "+",
            KeyCode.PLUS,
            false,
            event.isControlDown(),
            false,
            event.isMetaDown()));
  }

  private void dispatch(Scene scene, KeyEvent event, KeyCode code) {
    var isRepeat = held.press(event, code);
    isHandled =
        Modifiers.isShortcut(event)
            ? handleShortcut(scene, event, code, isRepeat)
            : isGraphKey(code)
                ? forwardToGraph(scene, event)
                : runAction(scene, event, code, isRepeat);
    if (isHandled) {
      if (option(event, code) > 0 || (picksChoice(code) && !Modifiers.isShortcut(event))) {
        strip.answered(event, code);
      } else {
        strip.pressed(event, code, actions, update(event));
      }
      event.consume();
    }
  }

  private void closeMenus() {
    panels.partitionShownProperty().set(false);
    OpenMenus.close();
  }

  /// Whether the open Partition menu blocks this key, as a real popup menu would.
  private boolean isSwallowedByPartitions(KeyCode code) {
    return panels.partitionShownProperty().get()
        && !code.isArrowKey()
        && !Set.of(KeyCode.TAB, KeyCode.ENTER, KeyCode.ESCAPE).contains(code);
  }

  /// Whether the Partition menu is asking for the nodes of a side, and uses this key.
  private boolean isForSidePicker(Scene scene, KeyCode code) {
    return panels.partitionShownProperty().get()
        && (code.isArrowKey()
            || code.isDigitKey()
            || code == KeyCode.SPACE
            || code == KeyCode.ENTER)
        && scene.lookup(".side-picker") != null;
  }

  private static boolean isEditingText(Scene scene) {
    return switch (scene.getFocusOwner()) {
      case TextInputControl _ -> true;
      // These controls own the focus on behalf of their editors.
      case Spinner<?> number -> number.isEditable();
      case ComboBoxBase<?> choice -> choice.isEditable();
      case null, default -> false;
    };
  }

  /// Whether the key acts as a shortcut even while a text field has the focus. The keys of a
  /// presentation remote always do. Letter keys do so if the focused field is for a vote count.
  private boolean bypassesTextInput(Scene scene, KeyCode code) {
    return switch (code) {
      case PAGE_DOWN, PAGE_UP, F1, F2, F5, F11 -> true;
      case ESCAPE -> panels.helpShownProperty().get();
      default ->
          (code.isLetterKey() || code == KeyCode.PERIOD)
              && scene.getFocusOwner().getStyleClass().contains("vote-hands");
    };
  }

  /// Handles a key release. Releasing Space would fire the focused button, so that event is
  /// consumed.
  private void released(Scene scene, KeyEvent event) {
    var code = held.release(event);
    if (practice.isActive()) {
      return;
    }
    if (code != null && command(code).filter(KeyCommand.FLIP::equals).isPresent()) {
      actions.find(Shortcut.of(code)).filter(Action::isEnabled).ifPresent(Action::run);
    }
    if (event.getCode() == KeyCode.SPACE
        && !isEditingText(scene)
        && command(KeyCode.SPACE).isPresent()) {
      event.consume();
    }
  }

  private void typed(Scene scene, KeyEvent event) {
    if (isHandled) {
      event.consume();
    } else if (!practice.isActive() && !isEditingText(scene) && event.getCharacter().equals("?")) {
      panels.toggleHelp();
      event.consume();
    }
  }

  /// Handles a key pressed with Ctrl. A disabled action runs too, so that it explains its refusal.
  private boolean handleShortcut(Scene scene, KeyEvent event, KeyCode code, boolean isRepeat) {
    if (isEditingText(scene) && Set.of(KeyCode.A, KeyCode.Y, KeyCode.Z).contains(code)) {
      return false;
    }
    if (code == KeyCode.F && panels.helpShownProperty().get()) {
      scene.lookup("#helpQuery").requestFocus();
      return true;
    }
    if (code == KeyCode.Z && !event.isShiftDown() && (isRepeat || pen.undo())) {
      return true;
    }
    var action = actions.find(Shortcut.of(event, code));
    if (!isRepeat || isGraphKey(code) || code.isNavigationKey()) {
      action.ifPresent(Action::run);
    }
    return action.isPresent() || arm(code, update(event), isRepeat);
  }

  /// Runs the action bound to the key, ignoring auto-repeat, and returns whether the key is bound.
  /// An open help sheet closes first, so that the action's effect is visible.
  private boolean runAction(Scene scene, KeyEvent event, KeyCode code, boolean isRepeat) {
    var action = action(scene, event, code);
    if (action.isPresent() && !isRepeat) {
      if (code != KeyCode.ESCAPE && !HelpController.isKeyButton(scene.getFocusOwner())) {
        panels.helpShownProperty().set(false);
      }
      action.get().run();
    }
    return action.isPresent();
  }

  private static Optional<KeyCommand> command(KeyCode code) {
    return KeyChoice.current().find(code.getName());
  }

  private Optional<Runnable> action(Scene scene, KeyEvent event, KeyCode code) {
    if (picksChoice(code)) {
      return Optional.of(() -> viewModel.picks().pick(code.getCode() - KeyCode.A.getCode()));
    }
    if (isLetterOf(code, lessonPage().upcomingChoices())) {
      return Optional.of(() -> {}); // an early answer must not run the letter's command
    }
    var option = option(event, code);
    if (option > 0) {
      return Optional.of(() -> answer(scene, option));
    }
    return switch (code) {
      case ENTER -> enter(scene);
      case F5 -> Optional.of(projection::start); // a remote may send it twice
      case ESCAPE -> Optional.of(this::escape);
      default ->
          digit(code) > 0
              ? Optional.of(() -> handleDigit(scene, digit(code), event))
              : boundAction(event, code);
    };
  }

  private Optional<Runnable> boundAction(KeyEvent event, KeyCode code) {
    return actions.find(Shortcut.of(event, code)).filter(Action::isEnabled).map(Action::handler);
  }

  /// Returns the number of the lesson answer that this letter chooses (A is 1), or 0 if none.
  private int option(KeyEvent event, KeyCode code) {
    var isChoice =
        !Modifiers.isShortcut(event)
            && viewModel.lessons().answer().isAskedFor(Form.CHOICE)
            && isLetterOf(code, lessonPage().optionCount());
    return isChoice ? code.getCode() - KeyCode.A.getCode() + 1 : 0;
  }

  /// Whether the key is a letter of a story's open question. A late pick must not run the letter's
  /// command either.
  private boolean picksChoice(KeyCode code) {
    return isLetterOf(code, viewModel.picks().openChoices());
  }

  private ShownPage lessonPage() {
    return new ShownPage(viewModel.lessons().viewProperty().get());
  }

  private static boolean isLetterOf(KeyCode code, int choices) {
    return code.isLetterKey() && code.getCode() - KeyCode.A.getCode() < choices;
  }

  /// Updates the node numbered `digit`. If a lesson question asks for a node, that node is chosen
  /// as the answer instead.
  private void handleDigit(Scene scene, int digit, KeyEvent event) {
    if (event.isShiftDown()
        || viewModel.lessons().answer().isAskedFor(Form.CHOICE)
        || !answer(scene, digit)) {
      viewModel.operations().operateByKey("n" + digit, event.isShiftDown());
    }
  }

  /// Chooses answer `number` and focuses the confirm button. Returns whether the number was
  /// accepted.
  private boolean answer(Scene scene, int number) {
    var isAccepted = viewModel.lessons().answer().press(number);
    if (isAccepted) {
      Optional.ofNullable(scene.lookup("#lessonCommit")).ifPresent(Node::requestFocus);
    }
    return isAccepted;
  }

  private boolean arm(KeyCode code, Operation update, boolean isRepeat) {
    var digit = digit(code);
    if (digit > 0 && !isRepeat) {
      viewModel.operations().arm("n" + digit, update);
    }
    return digit > 0;
  }

  private Operation update(KeyEvent event) {
    return viewModel.operations().keyOperation(event.isShiftDown());
  }

  private static int digit(KeyCode code) {
    var name = code.isDigitKey() ? code.getName() : "";
    return name.isEmpty() ? 0 : Character.digit(name.charAt(name.length() - 1), 10);
  }

  private Optional<Runnable> enter(Scene scene) {
    if (viewModel.gate().canAct()
        && !viewModel.operations().armed().isEmpty()
        && !panels.partitionShownProperty().get()) {
      return Optional.of(viewModel.operations()::fireArmed);
    }
    return switch (scene.getFocusOwner()) {
      case MenuButton menu -> Optional.of(menu::show);
      case ButtonBase button -> Optional.of(button::fire);
      case null, default -> Optional.empty();
    };
  }

  private void escape() {
    var judgement = viewModel.verdict();
    if (panels.closeTopmost() || graph.cancel() || pen.wipe()) {
      return;
    }
    var controls = viewModel.appearance().controlsShownProperty();
    if (judgement.whyShownProperty().get()) {
      judgement.whyShownProperty().set(false);
    } else if (!viewModel.operations().armed().isEmpty()) {
      viewModel.operations().disarm();
    } else if (viewModel.selection().clearHighlight()
        || viewModel.inspector().leave()
        || viewModel.comparison().clearSelection()
        || viewModel.panes().restoreLayout()) {
      return;
    } else if (viewModel.lessons().comparison().shownProperty().get() != null) {
      viewModel.lessons().comparison().leave();
    } else if (!timeline.isLive() && !timeline.isRecording() && !followsRemote()) {
      timeline.backToLive();
    } else if (!viewModel.selection().selectionProperty().get().equals(Selection.NONE)) {
      viewModel.selection().selectionProperty().set(Selection.NONE);
    } else if (!viewModel.selection().selectedNodeProperty().get().isEmpty()) {
      viewModel.selection().selectedNodeProperty().set("");
    } else if (controls.get()) {
      controls.set(false);
    } else {
      projection.end();
    }
  }

  private static boolean isGraphKey(KeyCode code) {
    return switch (code) {
      case PLUS, ADD, EQUALS, MINUS, SUBTRACT, DIGIT0, NUMPAD0 -> true;
      default -> code.isArrowKey();
    };
  }

  /// Forwards a navigation or zoom key to the graph, unless the focused control uses it.
  private boolean forwardToGraph(Scene scene, KeyEvent event) {
    var owner = scene.getFocusOwner();
    if (owner instanceof Slider
        || panels.partitionShownProperty().get()
        || panels.helpShownProperty().get()
        || !graph.isVisible()
        || FocusGuard.isWithin(owner, graph)
        || (isInPane(owner) && !event.getCode().isDigitKey())
        // The forwarded event passes through this filter again.
        || event.getTarget() == graph) {
      return false;
    }
    Event.fireEvent(graph, event.copyFor(graph, graph));
    return true;
  }

  /// Whether the node is in a pane or divider that handles arrow keys itself.
  private static boolean isInPane(@Nullable Node node) {
    return FocusGuard.isWithin(
        node, Set.of("right-pane", "lesson-pane", "timeline", "space-time", "pane-divider"));
  }
}
