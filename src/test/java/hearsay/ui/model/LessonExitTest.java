package hearsay.ui.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.event.Consistency;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class LessonExitTest {
  static List<Named<Consumer<LessonDriver>>> routes() {
    return List.of(
        named("close", user -> user.lessons.close()),
        named("all lessons", user -> user.lessons.choose()),
        named(
            "hide a finished lesson",
            user -> {
              user.skipTo(3);
              user.lessons.toggle();
            }),
        named(
            "hide, then start over",
            user -> {
              user.lessons.toggle();
              user.model.run().startOver();
            }),
        named(
            "close while restarting",
            user -> {
              user.lessons.opener().restart();
              user.lessons.close();
            }),
        named(
            "through a second lesson",
            user -> {
              user.lessons.choose();
              user.lessons.opener().start(LessonDriver.builtIn("dead-link"));
              user.until(user.lessons::isPlaying);
              user.lessons.close();
            }));
  }

  @Test
  void leavingRestoresThePreviousConsistency() throws IOException {
    try (var user = new LessonDriver("last-ticket")) {
      user.until(() -> user.lessons.cluster().consistency().equals(Consistency.MAJORITY));
      user.lessons.close();
      user.until(() -> !user.model.isBusy());
      assertThat(user.model.cluster().consistency()).isEqualTo(Consistency.EVENTUAL);

      user.model.cluster().setConsistency(Consistency.MAJORITY);
      user.lab.pulse();
      user.lessons.opener().start(LessonDriver.builtIn("one-click"));
      user.until(user.lessons::isPlaying);
      assertThat(user.model.cluster().consistency()).isEqualTo(Consistency.EVENTUAL);

      user.lessons.close();
      user.until(() -> !user.model.isBusy());
      assertThat(user.model.cluster().consistency()).isEqualTo(Consistency.MAJORITY);
    }
  }

  @ParameterizedTest
  @MethodSource("routes")
  @Tag("long")
  void leavingRestoresThePreviousSetup(Consumer<LessonDriver> route) throws IOException {
    try (var user = new LessonDriver("same-version")) {
      route.accept(user);
      user.until(() -> !user.model.isBusy());

      assertThat(user.model.cluster().settings()).isEqualTo(ClusterSettings.of(2));
      assertThat(user.lessons.isPlaying()).isFalse();
    }
  }
}
