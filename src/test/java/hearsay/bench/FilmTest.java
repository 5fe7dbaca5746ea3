package hearsay.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class FilmTest {
  private static final int WIDTH = 100;
  private static final long MILLI = 1_000_000;

  private final Picture picture = new Picture(WIDTH, new int[WIDTH * WIDTH]);
  private final Film film = new Film(picture, WIDTH);

  private void paint(int x, int y, int width, int height, int colour) {
    for (int row = y; row < y + height; row++) {
      Arrays.fill(picture.pixels(), row * WIDTH + x, row * WIDTH + x + width, colour);
    }
  }

  @Test
  void aBlinkingCaretIsNoChange() {
    paint(10, 10, 2, 20, 1);
    film.add(picture, 500 * MILLI);

    assertThat(film.latency()).isEmpty();
    assertThat(film.isStillFor(Duration.ofMillis(500))).isTrue();
  }

  @Test
  void aLateWordCompletesAPictureThatComesToRest() {
    paint(0, 0, WIDTH, WIDTH, 1);
    film.add(picture, 50 * MILLI);
    paint(10, 10, 8, 2, 2);
    film.add(picture, 200 * MILLI);
    paint(30, 10, 2, 20, 2);
    film.add(picture, 500 * MILLI);

    assertThat(film.latency()).contains(new Film.Latency(50 * MILLI, 200 * MILLI));
  }

  @Test
  void aMovingMessageDoesNotDelayTheContent() {
    paint(0, 0, 10, 10, 1);
    film.add(picture, 50 * MILLI);
    paint(20, 0, 10, 10, 1);
    for (int frame = 1; frame <= 8; frame++) {
      paint(0, 50, WIDTH, 50, 0);
      paint(10 * frame, 50, 10, 50, 2);
      film.add(picture, frame * 100L * MILLI);
    }

    assertThat(film.latencyAmidMotion()).contains(new Film.Latency(50 * MILLI, 100 * MILLI));
  }
}
