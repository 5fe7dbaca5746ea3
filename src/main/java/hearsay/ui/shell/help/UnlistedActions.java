package hearsay.ui.shell.help;

import hearsay.base.text.Texts;
import hearsay.journal.event.NodeNames;
import hearsay.story.BundledLecture;
import hearsay.teach.practice.Topic;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.lesson.LectureScene;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionGroup;
import hearsay.ui.shell.action.ActionSearch.Result;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/// What the search finds although no menu lists it: the contents of the course panel, the sockets,
/// and the parts of a node that only the glossary explains. JavaFX thread only.
///
/// @param lookUp gives the action that opens the glossary at a term
public record UnlistedActions(LabViewModel lab, Function<String, Action> lookUp) {
  private static final Texts TEXTS = Texts.of(UnlistedActions.class);
  private static final Texts SEARCH = Texts.of(UnlistedActions.class, "search");

  private static final List<String> TERMS =
      List.of("contract", "event_loop", "mailbox", "transport");

  /// Returns the actions that need no file to be read, under the menus that they belong with.
  public List<ActionGroup> groups() {
    var lectures = Stream.of(BundledLecture.values()).map(this::lecture).toList();
    var topics = Stream.of(Topic.values()).map(this::topic).toList();
    return List.of(
        ActionGroup.of(
            "menu.course",
            ActionGroup.dynamic("lectures", () -> lectures).enabledIf(lab.lessons()::areOffered),
            ActionGroup.dynamic("lessons.practice", () -> topics)
                .enabledIf(lab.lessons()::areOffered)),
        ActionGroup.of("menu.network", sockets()),
        ActionGroup.of(
            "menu.help",
            ActionGroup.dynamic("help.glossary", () -> TERMS.stream().map(lookUp).toList())));
  }

  /// Passes the topics, scenes and lessons to `found`, each once they have been read. The lessons
  /// are read last, when the search is on the screen.
  void load(Consumer<List<Result>> found) {
    found.accept(LessonSearch.topics(lab.lessons(), lab.study()));
    lab.lessons()
        .contents()
        .loadScenes(all -> {
          found.accept(all.stream().filter(LectureScene::hasConcept).map(this::scene).toList());
          LessonSearch.load(lab.lessons(), found);
        });
  }

  private Action lecture(BundledLecture lecture) {
    return Action.of("lectures." + lecture.id(), () -> lab.run().present(lecture, 0))
        .withText(lecture::title);
  }

  private Action topic(Topic topic) {
    return Action.named(topic.title(), () -> lab.study().practice().open(topic));
  }

  private Result scene(LectureScene scene) {
    return new Result(
        Action.named(scene.concept(), () -> lab.run().present(scene.lecture(), scene.index()))
            .enabledIf(lab.lessons()::areOffered),
        TEXTS.get("menu.course"),
        SEARCH.get("scene", scene.concept(), scene.title()),
        scene.title(),
        "");
  }

  private Action sockets() {
    return Action.of("sockets", () -> connectedNode().ifPresent(lab.selection()::inspect))
        .withText(() -> SEARCH.get("sockets"))
        .enabledIf(() -> !lab.presentation().hides(Concealed.SETUP) && connectedNode().isPresent());
  }

  private Optional<Selection> connectedNode() {
    return lab.snapshotProperty().get().links().values().stream()
        .filter(it -> it.openSockets() > 0)
        .map(it -> it.link().from())
        .min(NodeNames.ORDER)
        .map(Selection.Node::new);
  }
}
