package hearsay.ui.export.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class BentLinkPageTest {
  @Test
  void messagesFollowTheBentLinksThatThePageDraws(@TempDir Path directory) throws Exception {
    try (var browser = new Browser(directory)) {
      browser.open(browser.export("nodes 8; n1+1"), "");
      browser.value("jump(scene.end)");

      var isOnLine =
          browser.list(
              """
              layout.bends.flatMap(({ from, to }) => [routeOf(from, to).at(0.3), routeOf(to, from).at(0.3)])
                .map(({ x, y }) => [...lines.querySelectorAll('polyline')].some(line =>
                  stepsTo(line.getTotalLength(), 500).map(at => line.getPointAtLength(at))
                    .some(it => Math.hypot(it.x - x, it.y - y) < 2)))
              """);

      assertThat(isOnLine).isNotEmpty().containsOnly("true");
    }
  }
}
