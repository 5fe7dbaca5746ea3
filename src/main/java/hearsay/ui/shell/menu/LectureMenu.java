package hearsay.ui.shell.menu;

import hearsay.story.BundledLecture;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionGroup;
import java.util.stream.Stream;

/// The submenu that opens the bundled lectures.
record LectureMenu(LabViewModel lab) {
  ActionGroup menu() {
    return ActionGroup.dynamic(
            "lectures", () -> Stream.of(BundledLecture.values()).map(this::action).toList())
        .enabledIf(lab.lessons()::areOffered);
  }

  private Action action(BundledLecture lecture) {
    return Action.of("lectures." + lecture.id(), () -> lab.run().open(lecture))
        .withText(lecture::title);
  }
}
