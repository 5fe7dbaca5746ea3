package hearsay.ui.export.picture;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.imageio.ImageIO;
import javax.imageio.metadata.IIOMetadataNode;

/// Reads the timing of an exported GIF.
public final class GifFrames {
  private GifFrames() {}

  /// Returns the duration of each frame, in hundredths of a second.
  public static List<Integer> delays(Path gif) throws IOException {
    var reader = ImageIO.getImageReadersByFormatName("gif").next();
    try (var input = ImageIO.createImageInputStream(gif.toFile())) {
      reader.setInput(input);
      var delays = new ArrayList<Integer>();
      for (int i = 0; i < reader.getNumImages(true); i++) {
        var data = reader.getImageMetadata(i);
        var tree = (IIOMetadataNode) data.getAsTree(data.getNativeMetadataFormatName());
        var control = tree.getElementsByTagName("GraphicControlExtension").item(0);
        delays.add(Integer.parseInt(((IIOMetadataNode) control).getAttribute("delayTime")));
      }
      return delays;
    }
  }
}
