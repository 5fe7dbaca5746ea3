package hearsay.process;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.engine.net.transport.TcpTransport;
import hearsay.engine.server.NodeMetrics;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Kills real processes right after a majority write. `-Dhearsay.kill.rounds` sets how often.
@Tag("long")
class QuorumKillTest {
  private static final int ROUNDS =
      Integer.getInteger("hearsay.kill.rounds", Sweep.IS_WHOLE ? 4 : 2);
  private static final int WRITES_PER_ROUND = 20;

  private final Children children = new Children();
  private final List<String> replicas = new ArrayList<>();

  @TempDir private Path directory;

  @AfterEach
  void killAll() {
    children.close();
  }

  @Test
  void confirmedWritesSurviveTheLossOfTheWriterAndItsDisk() throws Exception {
    while (replicas.size() < 3) {
      try (var probe = TcpTransport.listen("127.0.0.1", 0, new NodeMetrics())) {
        replicas.add(probe.address().toString());
      }
    }
    var others = startOthers();
    for (int round = 1; round <= ROUNDS; round++) {
      var writer = start(0, "writer" + round);
      for (int write = 0; write < WRITES_PER_ROUND; write++) {
        var response = Api.post(writer.api(), "/increment?w=majority&timeout=15s");
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
      }

      writer.kill();
      if (round % 2 == 0) { // the other replicas must have the writes on disk, not just in memory
        others.forEach(Child::kill);
        others = startOthers();
      }

      var read = Api.get(others.getFirst().api(), "/counter?r=majority&timeout=15s");
      assertThat(read.path("value").asInt(-1))
          .as("round %d: %s", round, read)
          .isEqualTo(round * WRITES_PER_ROUND);
    }
  }

  private List<Child> startOthers() throws IOException {
    var others = List.of(start(1, "b"), start(2, "c"));
    others.forEach(Child::api);
    return others;
  }

  private Child start(int index, String name) throws IOException {
    return children.start(
        name,
        List.of(
            "node",
            "--listen=" + replicas.get(index),
            "--http=127.0.0.1:0",
            "--data-dir=" + directory.resolve(name),
            "--replicas=" + String.join(",", replicas)));
  }
}
