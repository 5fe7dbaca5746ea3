package hearsay.ui.export.picture;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.journal.landing.LandingWords;
import hearsay.story.Stories;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class LandingPictureTest {
  @TempDir private Path directory;

  @Test
  void aStillShowsTheComparisonOfTheLatestStepOnly() throws Exception {
    assertThat(svg("n1+2>m1; n1+1>m2; m2>n2; m1>n2"))
        .contains(">2 &lt; 3<")
        .doesNotContain("3 &gt; 0");
  }

  @Test
  void aStillShowsTheMessageThatTheLatestStepHasLost() throws Exception {
    var lost = ">" + Texts.of(LandingWords.class).get("lost") + "<";

    assertThat(svg("n1+2>m1; drop m1 to n2")).contains(lost);
    assertThat(svg("n1+2>m1; drop m1 to n2; n2+1")).doesNotContain(lost);
  }

  private String svg(String story) throws Exception {
    var session = Stories.record(Rule.PN, "nodes 2; " + story);
    long end = session.journal().end();
    var options = new PictureExport.Options(1280, 720, false, end, 0, end);
    var file = directory.resolve("still.svg");
    PictureExport.write(
        session, PictureExport.Format.SVG, PictureExport.View.GRAPH, options, file, _ -> {});
    return Files.readString(file);
  }
}
