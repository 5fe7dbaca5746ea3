package hearsay.teach.lesson.play;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.Engine;
import hearsay.engine.crdt.Operation;
import hearsay.teach.lesson.file.LessonLibrary;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Clocks run in real time, so a slow network or a long discussion only widens the gaps between
/// timestamps.
@Tag("long")
class LessonSpeedTest {
  private static final long GAP_MILLIS = Duration.ofMinutes(90).toMillis();

  @ParameterizedTest
  @ValueSource(strings = {"last-writer", "wrong-clock"})
  void outcomesAreTheSameWithAWholeLectureBetweenUpdates(String id) throws IOException {
    var lesson = LessonLibrary.open().find(id, 1).orElseThrow().lesson().orElseThrow();

    var slow = LessonRun.play(lesson, settings -> withGaps(Cluster.start(settings)), 1);

    assertThat(slow.isSuccess()).as(slow.toString()).isTrue();
    assertThat(slow.questions()).isEqualTo(LessonRun.play(lesson, 1).questions());
  }

  private static Engine withGaps(Engine engine) {
    return (Engine)
        Proxy.newProxyInstance(
            Engine.class.getClassLoader(),
            new Class<?>[] {Engine.class},
            (_, method, arguments) ->
                method.getName().equals("operate") && arguments[1] instanceof Operation operation
                    ? engine.operate(
                        (String) arguments[0], operation, engine.nextClockMillis() + GAP_MILLIS)
                    : method.invoke(engine, arguments));
  }
}
