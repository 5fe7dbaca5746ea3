package hearsay.viz.picture;

import hearsay.journal.file.Session;
import java.io.IOException;
import java.util.function.Function;
import javafx.scene.Scene;

/// One picture, taken of a scene that no window shows.
final class Still {
  private Still() {}

  /// @param taken makes the picture, on the toolkit's thread
  static <T> T of(
      Session session,
      PictureExport.View view,
      PictureExport.Options options,
      Function<Scene, T> taken)
      throws IOException {
    Toolkit.start();
    return Toolkit.get(
        () ->
            taken.apply(
                switch (view) {
                  case GRAPH -> new GraphSet(session, options).at(options.at(), options.atMillis());
                  case DIAGRAM -> new DiagramSet(session, options).at(options.at());
                }));
  }
}
