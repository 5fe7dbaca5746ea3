package hearsay.bench;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/// An Xvfb server whose frame buffer is mapped into this process, so that a look at the screen
/// costs the window no request to the server. It draws no pointer. Confined to one thread.
final class VirtualScreen implements AutoCloseable {
  static final int WIDTH = 1366;
  static final int HEIGHT = 768;

  private final Process server;
  private final Arena arena = Arena.ofConfined();
  private final String name;
  private final MemorySegment pixels;

  /// Starts the server, with its frame buffer in `folder`.
  ///
  /// @throws IOException if Xvfb is missing or fails
  VirtualScreen(Path folder) throws IOException {
    var command =
        "Xvfb -displayfd 1 -noreset -nocursor -nolisten tcp -screen 0 %dx%dx24 -fbdir ."
            .formatted(WIDTH, HEIGHT);
    server =
        new ProcessBuilder(command.split(" ", -1))
            .directory(folder.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      var number = server.inputReader(US_ASCII).readLine();
      if (number == null) {
        throw new IOException("Xvfb did not start");
      }
      name = ":" + number;
      try (var file = FileChannel.open(folder.resolve("Xvfb_screen0"))) {
        long size = JAVA_INT.byteSize() * WIDTH * HEIGHT; // they end the file, after an XWD header
        pixels = file.map(FileChannel.MapMode.READ_ONLY, file.size() - size, size, arena);
      }
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  /// The value of `DISPLAY`.
  String name() {
    return name;
  }

  Picture picture() {
    var picture = new Picture(WIDTH, new int[WIDTH * HEIGHT]);
    copyTo(picture);
    return picture;
  }

  void copyTo(Picture picture) {
    var layout = JAVA_INT.withByteAlignment(1);
    MemorySegment.copy(pixels, layout, 0, picture.pixels(), 0, WIDTH * HEIGHT);
  }

  @Override
  public void close() {
    arena.close();
    server.destroy();
    server.onExit().join();
  }
}
