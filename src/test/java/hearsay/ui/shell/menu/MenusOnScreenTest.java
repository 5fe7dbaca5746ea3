package hearsay.ui.shell.menu;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.text.GossipText;
import hearsay.ui.model.mode.WindowMode;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.setup.ComparisonVariant;
import hearsay.ui.shell.LabOnScreen;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionSearch;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.geometry.Bounds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class MenusOnScreenTest {
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @Test
  void firstScreenButtonAppearsWithoutMovingAnythingAndLeadsBack() {
    var model = lab.viewModel();
    var places = lab.onFx(this::places);
    for (var open :
        List.<Runnable>of(
            () -> model.choice().askFor(Rule.OR_SET),
            () -> model.choice().askFor(ComparisonVariant.of(Rule.VERSIONED)),
            () -> model.choice().gossip().changeMode(_ -> GossipMode.of(GossipStyle.PULL)),
            () ->
                new ActionSearch(lab.window().actions())
                    .find(pushAgainstPull())
                    .getFirst()
                    .action()
                    .run(),
            () -> model.recordings().show(model.recordings().current(), "recording"),
            () -> model.lessons().opener().resume("one-click"))) {
      lab.until(() -> !lab.isShown("#firstScreen") && !model.isBusy());
      lab.run(open);
      lab.until(() -> lab.isShown("#firstScreen") && !model.isBusy());
      assertThat(lab.onFx(this::places)).isEqualTo(places);
      lab.click("#firstScreen");
    }
    lab.until(() -> !lab.isShown("#firstScreen"));

    lab.run(model.study().practice()::open);
    lab.click("#practice-firstScreen");
    lab.until(() -> model.modes().get() instanceof WindowMode.Lab);
  }

  @Test
  void onlyAScreenshotIsOfferedDuringAQuestion() {
    var model = lab.viewModel();
    var exports =
        new FileMenu(
                model.recordings(),
                model.storyFiles(),
                model.lessons(),
                model.progressFiles(),
                model.presentation(),
                model.timeline(),
                model.appearance(),
                model.momentLinks(),
                new SimpleBooleanProperty(true))
            .exports(lab.stage());
    assertThat(exports.entries())
        .map(Action::id)
        .containsExactly("export.html", "export.picture", "export.animation", "export.data");
    assertThat(lab.onFx(exports::pictures)).hasSize(5);

    lab.run(() -> model.lessons().opener().open(Path.of("assets/lessons/which-rule.yaml")));
    lab.until(() -> model.presentation().hides(Concealed.RESULTS));

    assertThat(lab.onFx(exports::pictures)).map(FileFormat::subject).containsExactly("window");
  }

  private static String pushAgainstPull() {
    return Texts.of(ComparisonMenu.class)
        .get("twin.race", GossipText.of(GossipStyle.PUSH), GossipText.of(GossipStyle.PULL));
  }

  private List<Bounds> places() {
    return Stream.of("#menuBar", "#lessons", "#commands", "#pace")
        .map(lab::node)
        .map(it -> it.localToScene(it.getLayoutBounds()))
        .toList();
  }
}
