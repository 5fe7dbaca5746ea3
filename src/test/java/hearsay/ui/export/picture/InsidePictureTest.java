package hearsay.ui.export.picture;

import static hearsay.base.text.Wording.GRAPH;
import static hearsay.base.text.Wording.OPENED_CARD;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.story.Stories;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class InsidePictureTest {
  @Test
  void svgHasTheBytesTheServerAndEveryLog(@TempDir Path directory) throws Exception {
    var session = Stories.record(Rule.VERSIONED, "log on; show inside; n1+1>m1; m1>n2");
    long end = session.journal().end();
    var options = new PictureExport.Options(1280, 720, false, end, 0, end);
    var file = directory.resolve("inside.svg");

    PictureExport.write(
        session, PictureExport.Format.SVG, PictureExport.View.INSIDE, options, file, _ -> {});

    assertThat(Files.readString(file))
        .contains("PUSH", GRAPH.text("server"), OPENED_CARD.text("log.size", 2))
        .as("the receiver has logged the update too")
        .doesNotContain(OPENED_CARD.text("log.size", 1));
  }
}
