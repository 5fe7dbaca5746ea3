package hearsay.bench;

import hearsay.bench.CommandTimes.Run;
import hearsay.story.BundledLecture;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/// How long the export of each bundled lecture as a web page takes, beside `rule play` on it.
record LecturePages(Venue venue) implements Benchmark {
  @Override
  public List<Figure> run(Effort effort) throws IOException, InterruptedException {
    var figures = new ArrayList<Figure>();
    var page = Files.createTempFile("hearsay-bench", ".html");
    try {
      for (var lecture :
          effort.equals(Effort.QUICK)
              ? List.of(BundledLecture.TIME)
              : List.of(BundledLecture.values())) {
        var story = "assets/lectures/" + lecture.fileName();
        var play = new Run("rule play", 0, venue.program(List.of("rule", "play", story)));
        var export =
            new Run(
                "page of " + lecture.id(),
                0,
                venue.program(List.of("export", story, "--as=html", "--out=" + page)));
        figures.addAll(CommandTimes.compare(export, play, effort));
      }
    } finally {
      Files.deleteIfExists(page);
    }
    return figures;
  }
}
