package hearsay.ui.shell.menu;

import hearsay.story.BundledLecture;
import hearsay.story.Lecture;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionGroup;
import java.nio.file.Path;
import java.util.stream.Stream;

/// The submenu that opens the bundled lectures.
record LectureMenu(LabViewModel lab) {
  ActionGroup menu() {
    return ActionGroup.dynamic(
            "lectures", () -> Stream.of(BundledLecture.values()).map(this::action).toList())
        .enabledIf(lab.lessons()::areOffered);
  }

  private Action action(BundledLecture lecture) {
    return Action.of("lectures." + lecture.id(), () -> open(lecture)).withText(lecture::title);
  }

  void open(BundledLecture bundled) {
    lab.sessions()
        .open(
            Path.of(bundled.fileName()),
            _ -> {
              var lecture = bundled.read();
              return () -> lab.gate().press(() -> present(lecture));
            });
  }

  /// The words describe one cluster that has the stage to itself. A lesson keeps its answers.
  private void present(Lecture lecture) {
    lab.lessons().practice().close();
    lab.lessons().close();
    lab.twin().end();
    lab.run().resetView().run();
    lab.storyPlayer().play(lecture);
  }
}
