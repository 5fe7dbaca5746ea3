package hearsay.ui.shell.menu;

import static hearsay.ui.shell.action.MenuEntry.SEARCH_ONLY;
import static hearsay.ui.shell.action.MenuEntry.SEPARATOR;

import hearsay.story.BundledLecture;
import hearsay.teach.practice.PracticeTopic;
import hearsay.ui.control.Clipboards;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.settings.KeyCommand;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionGroup;
import hearsay.ui.shell.action.ActionList;
import hearsay.ui.shell.action.ActionMenus;
import hearsay.ui.shell.action.Shortcut;
import hearsay.ui.shell.dialog.Dialogs;
import hearsay.ui.shell.help.CommandPalette;
import hearsay.ui.shell.help.LessonSearch;
import hearsay.ui.shell.help.Overlays;
import hearsay.ui.shell.presenter.Projection;
import hearsay.ui.shell.presenter.TeacherPen;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.MenuItem;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;

/// Assembles the [ActionList] of the main window, and defines the Edit, Course and Help menus.
public final class MainMenu {
  /// The parts of a node that no command shows, so that the search leads to the glossary.
  private static final List<String> TERMS =
      List.of("contract", "event_loop", "mailbox", "transport");

  private final LabViewModel lab;
  private final Stage stage;
  private final Dialogs dialogs;
  private final ActionList actions;

  public MainMenu(
      ClusterMenus cluster,
      FileMenu files,
      Overlays overlays,
      TeacherPen pen,
      Projection projection) {
    lab = cluster.lab();
    stage = cluster.stage();
    dialogs = new Dialogs(stage, lab.appearance(), lab.start());
    var panes = new PaneActions(lab, stage);
    var view = new ViewMenu(lab.appearance(), lab.start(), stage, pen, overlays, projection);
    actions =
        new ActionList(
            List.of(
                files.menu(stage),
                edit(projection),
                cluster.menu(),
                new NetworkMenu(lab, cluster, panes, overlays, stage).menu(),
                view.menu(
                    new StageMenu(lab), panes.panes(), panes.history(files.copyLinkAction(stage))),
                lessons(),
                help(overlays)));
  }

  /// Returns the items of the graph's context menu.
  public List<MenuItem> backgroundItems() {
    return Stream.of("nodes.more", "name.concurrent", "name.healAll", "view.tree", "help.title")
        .map(actions::get)
        .map(ActionMenus::item)
        .toList();
  }

  public ActionList actions() {
    return actions;
  }

  private ActionGroup edit(Projection projection) {
    var undoKey = Shortcut.control(KeyCode.Z);
    return ActionGroup.of(
        "menu.edit",
        Action.of(KeyCommand.BACK, lab.steps()::back)
            .withKeys(Shortcut.of(KeyCommand.BACK), undoKey),
        Action.of(KeyCommand.FORWARD, lab.steps()::next)
            .withKeys(
                Shortcut.of(KeyCommand.FORWARD),
                Shortcut.control(KeyCode.Y),
                undoKey.withShift(true)),
        SEPARATOR,
        Action.of("story.edit", this::editStory)
            .withKeys(Shortcut.control(KeyCode.E))
            .enabledIf(lab.editor()::isAvailable),
        Action.of("edit.preferences", () -> dialogs.showPreferences(projection::windowSize))
            .withKeys(Shortcut.control(KeyCode.COMMA)),
        SEARCH_ONLY,
        Action.of("story.copy", () -> lab.storyPlayer().copy(Clipboards::copy)));
  }

  private ActionGroup lessons() {
    var lessons = lab.lessons();
    var restart =
        Action.of("lessons.restart", lessons.opener()::restart).enabledIf(lessons::isPlaying);
    return ActionGroup.of(
            "menu.course",
            Action.of(KeyCommand.LESSONS, this::toggleLessons)
                .enabledIf(lessons::areOffered)
                .checkedIf(() -> !(lessons.viewProperty().get() instanceof Lessons.View.Closed)),
            ActionGroup.dynamic("lectures", this::lectures).enabledIf(lessons::areOffered),
            Action.of(KeyCommand.NOTES, lab.notes()::toggle)
                .checkedIf(lab.notes().shownProperty()::get),
            SEPARATOR,
            Action.of("lessons.next", lab.study()::proceed).enabledIf(lessons::areOffered),
            restart,
            Action.of("lessons.practice", () -> lab.study().practice().open())
                .enabledIf(lessons::areOffered),
            Action.of("lessons.progress", this::saveProgress).enabledIf(lessons::areOffered),
            SEARCH_ONLY,
            Action.of("lessons.forget", lab.study()::askToForget),
            ActionGroup.dynamic("lessons.practice", this::problems).enabledIf(lessons::areOffered))
        .keeping(entry -> !entry.equals(restart) || restart.isEnabled());
  }

  private List<Action> lectures() {
    return Stream.of(BundledLecture.values())
        .map(it ->
            Action.of("lectures." + it.id(), () -> lab.run().present(it, 0)).withText(it::title))
        .toList();
  }

  private List<Action> problems() {
    return Stream.of(PracticeTopic.values())
        .map(it -> Action.named(it.title(), () -> lab.study().practice().open(it)))
        .toList();
  }

  /// The course panel asks for the student's name.
  private void saveProgress() {
    lab.lessons().choose();
    lab.gate()
        .press(() -> {
          stage.getScene().getRoot().applyCss(); // creates the skins, which the lookup needs
          if (stage.getScene().lookup("#saveProgress") instanceof ButtonBase link) {
            link.fire();
          }
          Optional.ofNullable(stage.getScene().lookup("#saveProgressName"))
              .ifPresent(Node::requestFocus);
        });
  }

  private void editStory() {
    lab.editor().open();
    Optional.ofNullable(stage.getScene().lookup("#storyText")).ifPresent(Node::requestFocus);
  }

  private void toggleLessons() {
    lab.lessons().toggle();
    stage.getScene().getRoot().applyCss(); // creates the skins, which the lookup needs
    if (lab.lessons().viewProperty().get() instanceof Lessons.View.Choice) {
      Optional.ofNullable(stage.getScene().lookup("#lessonPane .pane-tab:selected"))
          .ifPresent(Node::requestFocus);
    }
  }

  private ActionGroup help(Overlays overlays) {
    return ActionGroup.of(
        "menu.help",
        Action.of(
                "palette",
                () -> {
                  overlays.closeTopmost();
                  CommandPalette.search(
                      stage.getScene(),
                      actions(),
                      new LessonSearch(lab.lessons(), lab.study(), lab.run()));
                })
            .withKeys(Shortcut.control(KeyCode.K), Shortcut.control(KeyCode.P).withShift(true)),
        Action.of("help.title", () -> overlays.helpShownProperty().set(true))
            .withKeys(Shortcut.of(KeyCode.F1)),
        Action.of("help.glossary", dialogs::showGlossary),
        SEPARATOR,
        Action.of("help.version", dialogs::showAbout),
        SEARCH_ONLY,
        ActionGroup.dynamic("help.glossary", () -> TERMS.stream().map(dialogs::lookUp).toList()));
  }
}
