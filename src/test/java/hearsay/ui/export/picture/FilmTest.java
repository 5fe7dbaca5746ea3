package hearsay.ui.export.picture;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.file.Recording;
import hearsay.ui.draw.Argb;
import hearsay.ui.draw.Palette;
import hearsay.ui.export.picture.PictureExport.Format;
import hearsay.ui.export.picture.PictureExport.Options;
import hearsay.ui.export.picture.PictureExport.View;
import java.awt.image.IndexColorModel;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javafx.geometry.Point3D;
import javafx.scene.paint.Color;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class FilmTest {
  @ParameterizedTest
  @EnumSource
  void changesThatAreMillisecondsApartEachHaveTheirPictures(View view) throws IOException {
    var story = Story.of(Rule.PN).happens(new JournalEvent.PaceChanged(0, 1)).start("n1");
    var journal = story.click("n1", 1).crash("n1").start("n1").spread(1);
    var options = new Options(300, 200, false, 0, 0, journal.end());

    var film =
        AnimationExport.of(
            new Recording(journal, List.of(), Map.of(), 0), Format.GIF, view, options, _ -> {});

    var reader = ImageIO.getImageReadersByFormatName("gif").next();
    reader.setInput(ImageIO.createImageInputStream(new ByteArrayInputStream(film)));
    assertThat(reader.getNumImages(true)).isGreaterThan(3);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void gifHasColoursForAFlashThatFades(boolean isDark) throws IOException {
    var session = RecordedStory.recording(2);
    var options = new Options(300, 200, isDark, 0, 0, session.journal().end());

    var film = AnimationExport.of(session, Format.GIF, View.GRAPH, options, _ -> {});

    var colours = (IndexColorModel) ImageIO.read(new ByteArrayInputStream(film)).getColorModel();
    var palette = Palette.of(isDark);
    for (var strength = 0.2; strength < 1; strength += 0.2) {
      var wanted =
          Argb.color(palette.background()).interpolate(Argb.color(palette.good()), strength);
      var nearest =
          IntStream.range(0, colours.getMapSize())
              .mapToDouble(i -> distance(Argb.color(colours.getRGB(i)), wanted))
              .min();
      assertThat(nearest.orElseThrow()).as("at a strength of %.1f", strength).isLessThan(0.05);
    }
  }

  private static double distance(Color one, Color other) {
    return new Point3D(one.getRed(), one.getGreen(), one.getBlue())
        .distance(other.getRed(), other.getGreen(), other.getBlue());
  }
}
