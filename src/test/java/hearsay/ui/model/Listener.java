package hearsay.ui.model;

import static org.awaitility.Awaitility.await;

import hearsay.journal.event.Link;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.Page.Task.Question;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.play.LessonPlayer;
import hearsay.teach.lesson.play.Phase;
import hearsay.teach.lesson.play.Progress;
import hearsay.ui.model.lesson.LessonSpeech;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/// Somebody who plays a lesson by ear, takes every hint, and always answers the first thing that
/// comes to mind.
final class Listener {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private final StringBuilder heard = new StringBuilder();
  private final Lesson lesson;
  private final LessonSpeech speech;
  private final HeardStage stage;
  private final LessonPlayer player;
  private Progress before;

  private Listener(Lesson lesson, HeardStage stage) {
    this.lesson = lesson;
    this.stage = stage;
    stage.listen(event -> hear("  " + event));
    speech = new LessonSpeech(lesson, "en");
    player = new LessonPlayer(lesson, stage, System.nanoTime());
    before = player.progress();
    speech.lines(before).forEach(this::hear);
  }

  /// All that is heard, a line for each sentence; `>` is what the listener does.
  static String listenTo(Lesson lesson) throws IOException {
    try (var stage = new HeardStage(lesson)) {
      var listener = new Listener(lesson, stage);
      while (listener.player.progress().phase() != Phase.FINISHED) {
        listener.awaitCluster();
        listener.act();
        listener.hearNews();
      }
      return listener.heard.toString();
    }
  }

  private void hear(String line) {
    heard.append(line).append('\n');
  }

  private void hearNews() {
    var now = player.progress();
    speech.newLines(before, now).forEach(this::hear);
    before = now;
  }

  private void awaitCluster() {
    await()
        .atMost(LIMIT)
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(10))
        .until(() -> {
          stage.work();
          player.pulse(System.nanoTime());
          var phase = player.progress().phase();
          return !phase.isWaiting() && !(phase == Phase.TURN && isSolved());
        });
    hearNews();
  }

  private boolean isSolved() {
    return player.progress().visits().getLast().isSolutionShown();
  }

  private void act() {
    var page = lesson.pages().get(player.progress().visits().size() - 1);
    switch (player.progress().phase()) {
      case ASKING -> {
        hear("> answers");
        player.answer(firstIdea((Question) page.task()), "");
      }
      case TURN -> {
        for (var _ : ((Task.Turn) page.task()).hints()) {
          hear("> asks for a hint");
          player.hint();
          hearNews();
        }
        hear("> has it shown");
        player.solve();
      }
      case READY, REVEALED -> {
        hear("");
        player.next();
      }
      case ENTERING, REVEALING, FINISHED -> {}
    }
  }

  private static Value firstIdea(Question question) {
    return switch (question.form()) {
      case CHOICE, NUMBER -> new Value.Count(BigInteger.ONE);
      case NODE -> new Value.Node("n1");
      case LINK -> new Value.UndirectedLink(new Link("n1", "n2"));
      case CART -> new Value.Cart(Set.of());
      case VECTOR -> new Value.Vector(List.of(1L, 0L, 0L));
      case SIDE -> new Value.Nodes(Set.of("n1"));
      case ORDER ->
          new Value.Ranking(IntStream.rangeClosed(1, question.options().size()).boxed().toList());
    };
  }
}
