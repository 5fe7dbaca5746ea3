package hearsay.ui.export.picture;

import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32;
import javax.imageio.ImageIO;
import org.jspecify.annotations.Nullable;

/// A full-colour animated PNG encoder (PNG, third edition, W3C 2025, section 11.3.4). Each frame
/// stores only the rectangle that changed. Viewers without APNG support show the first frame.
final class ApngWriter implements AnimationWriter {
  private static final int SIGNATURE_BYTES = 8;
  private static final int FRAME_CONTROL_BYTES = 26;
  private static final short CENTIS = 100;

  private final ByteArrayOutputStream frames = new ByteArrayOutputStream();
  private byte[] header = new byte[0];
  private int @Nullable [] previous;
  private int count;

  /// The sequence number shared by `fcTL` and `fdAT` chunks.
  private int sequence;

  @Override
  public void add(int[] argb, int width, int height, int centis) throws IOException {
    var before = previous;
    var part =
        before == null
            ? new ChangedArea(0, 0, width, height)
            : ChangedArea.of(i -> before[i] != argb[i], width, height);
    previous = argb;
    var control = ByteBuffer.allocate(FRAME_CONTROL_BYTES).putInt(sequence++);
    control.putInt(part.width()).putInt(part.height()).putInt(part.x()).putInt(part.y());
    // The last two bytes stay 0: dispose_op NONE, blend_op SOURCE.
    chunk(frames, "fcTL", control.putShort((short) centis).putShort(CENTIS).array());
    var image = new BufferedImage(part.width(), part.height(), BufferedImage.TYPE_INT_RGB);
    image.setRGB(0, 0, part.width(), part.height(), argb, part.y() * width + part.x(), width);
    addFrame(image);
    count++;
  }

  /// Encodes a frame as PNG and copies its data chunks. The first frame also supplies the header.
  private void addFrame(BufferedImage image) throws IOException {
    var file = new ByteArrayOutputStream();
    ImageIO.write(image, "png", file);
    var in = new DataInputStream(new ByteArrayInputStream(file.toByteArray()));
    var signature = in.readNBytes(SIGNATURE_BYTES);
    for (var type = ""; !type.equals("IEND"); ) {
      int length = in.readInt();
      type = new String(in.readNBytes(4), StandardCharsets.US_ASCII);
      var data = in.readNBytes(length);
      in.readInt(); // skip the CRC
      if (type.equals("IHDR") && count == 0) {
        var first = new ByteArrayOutputStream();
        first.write(signature);
        chunk(first, type, data);
        header = first.toByteArray();
      } else if (type.equals("IDAT") && count == 0) {
        chunk(frames, type, data);
      } else if (type.equals("IDAT")) {
        var numbered = ByteBuffer.allocate(Integer.BYTES + data.length);
        chunk(frames, "fdAT", numbered.putInt(sequence++).put(data).array());
      }
    }
  }

  private static void chunk(ByteArrayOutputStream to, String type, byte[] data) throws IOException {
    var name = type.getBytes(StandardCharsets.US_ASCII);
    var checksum = new CRC32();
    checksum.update(name);
    checksum.update(data);
    var out = new DataOutputStream(to);
    out.writeInt(data.length);
    out.write(name);
    out.write(data);
    out.writeInt((int) checksum.getValue());
  }

  @Override
  public byte[] bytes() throws IOException {
    var file = new ByteArrayOutputStream();
    file.write(header);
    var control = ByteBuffer.allocate(2 * Integer.BYTES).putInt(count).putInt(0); // loop forever
    chunk(file, "acTL", control.array());
    file.write(frames.toByteArray());
    chunk(file, "IEND", new byte[0]);
    return file.toByteArray();
  }

  @Override
  public void close() {}
}
