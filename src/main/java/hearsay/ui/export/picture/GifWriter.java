package hearsay.ui.export.picture;

import java.awt.image.BufferedImage;
import java.awt.image.DataBuffer;
import java.awt.image.IndexColorModel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageTypeSpecifier;
import javax.imageio.ImageWriter;
import javax.imageio.metadata.IIOMetadata;
import javax.imageio.metadata.IIOMetadataNode;
import javax.imageio.stream.ImageOutputStream;
import org.jspecify.annotations.Nullable;

/// An encoder for looping GIF89a files. Each frame stores only the rectangle that changed.
final class GifWriter implements AnimationWriter {
  private static final String METADATA = "javax_imageio_gif_image_1.0";

  private final GifPalette palette;
  private final IndexColorModel colours;
  private final ByteArrayOutputStream file = new ByteArrayOutputStream();
  private final ImageOutputStream out;
  private final ImageWriter writer;
  private byte @Nullable [] previous;

  GifWriter(GifPalette palette) throws IOException {
    this.palette = palette;
    var rgb = palette.colours();
    // GIF requires at least two colours.
    var padded = Arrays.copyOf(rgb, Math.max(2, rgb.length));
    colours = new IndexColorModel(8, padded.length, padded, 0, false, -1, DataBuffer.TYPE_BYTE);
    writer = ImageIO.getImageWritersByFormatName("gif").next();
    out = ImageIO.createImageOutputStream(file);
    writer.setOutput(out);
    writer.prepareWriteSequence(null);
  }

  @Override
  public void add(int[] argb, int width, int height, int centis) throws IOException {
    var indexes = new byte[argb.length];
    for (var i = 0; i < argb.length; i++) {
      // Most pixels have the colour of their neighbour.
      indexes[i] = i > 0 && argb[i] == argb[i - 1] ? indexes[i - 1] : palette.index(argb[i]);
    }
    var before = previous;
    var isFirst = before == null;
    var changed =
        before == null
            ? new ChangedArea(0, 0, width, height)
            : ChangedArea.of(i -> before[i] != indexes[i], width, height);
    previous = indexes;
    var image =
        new BufferedImage(
            changed.width(), changed.height(), BufferedImage.TYPE_BYTE_INDEXED, colours);
    for (var row = 0; row < changed.height(); row++) {
      var from = (changed.y() + row) * width + changed.x();
      var pixels = Arrays.copyOfRange(indexes, from, from + changed.width());
      image.getRaster().setDataElements(0, row, changed.width(), 1, pixels);
    }
    writer.writeToSequence(
        new IIOImage(image, null, metadata(image, changed, centis, isFirst)), null);
  }

  private IIOMetadata metadata(BufferedImage image, ChangedArea part, int centis, boolean isFirst)
      throws IOException {
    var metadata =
        writer.getDefaultImageMetadata(ImageTypeSpecifier.createFromRenderedImage(image), null);
    var root = (IIOMetadataNode) metadata.getAsTree(METADATA);
    var place = child(root, "ImageDescriptor");
    place.setAttribute("imageLeftPosition", String.valueOf(part.x()));
    place.setAttribute("imageTopPosition", String.valueOf(part.y()));
    var control = child(root, "GraphicControlExtension");
    control.setAttribute("disposalMethod", "doNotDispose");
    control.setAttribute("userInputFlag", "FALSE");
    control.setAttribute("transparentColorFlag", "FALSE");
    control.setAttribute("transparentColorIndex", "0");
    control.setAttribute("delayTime", String.valueOf(centis));
    if (isFirst) {
      var loop = new IIOMetadataNode("ApplicationExtension");
      loop.setAttribute("applicationID", "NETSCAPE");
      loop.setAttribute("authenticationCode", "2.0");
      // Sub-block 1 holds the loop count; 0 means forever.
      loop.setUserObject(new byte[] {1, 0, 0});
      root.appendChild(new IIOMetadataNode("ApplicationExtensions")).appendChild(loop);
    }
    metadata.setFromTree(METADATA, root);
    return metadata;
  }

  private static IIOMetadataNode child(IIOMetadataNode root, String name) {
    return (IIOMetadataNode) root.getElementsByTagName(name).item(0);
  }

  @Override
  public byte[] bytes() throws IOException {
    writer.endWriteSequence();
    out.flush();
    return file.toByteArray();
  }

  @Override
  public void close() throws IOException {
    writer.dispose();
    out.close();
  }
}
