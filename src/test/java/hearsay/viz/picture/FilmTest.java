package hearsay.viz.picture;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.crdt.CounterRule;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.file.Session;
import hearsay.viz.picture.PictureExport.Format;
import hearsay.viz.picture.PictureExport.Options;
import hearsay.viz.picture.PictureExport.View;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import javax.imageio.ImageIO;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FilmTest {
  @ParameterizedTest
  @EnumSource
  void changesThatAreMillisecondsApartEachHaveTheirPictures(View view) throws IOException {
    var story = Story.of(CounterRule.PN).happens(new JournalEvent.PaceChanged(0, 1)).start("n1");
    var journal = story.click("n1", 1).crash("n1").start("n1").spread(1);
    var options = new Options(300, 200, false, 0, 0, journal.end());

    var film =
        Film.of(new Session(journal, List.of(), Map.of(), 0), Format.GIF, view, options, _ -> {});

    var reader = ImageIO.getImageReadersByFormatName("gif").next();
    reader.setInput(ImageIO.createImageInputStream(new ByteArrayInputStream(film)));
    assertThat(reader.getNumImages(true)).isGreaterThan(3);
  }
}
