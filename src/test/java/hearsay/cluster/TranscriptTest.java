package hearsay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.text.EventText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Plays the scenarios in the folder `transcripts` and compares what the nodes do with what is
/// written there. The files are made to be read: a line that begins with `>` says what is done, and
/// the lines below it what came of that, in the journal's own words.
///
/// After a change that is meant, `-Dwrite=yes` writes them anew; read the difference.
class TranscriptTest {
  private static final Path FOLDER = Path.of("src/test/resources/hearsay/cluster/transcripts");

  static List<Path> transcripts() throws IOException {
    try (var files = Files.list(FOLDER)) {
      return files.sorted().toList();
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("transcripts")
  void theNodesDoWhatTheTranscriptSays(Path file) throws IOException {
    var written = Files.readString(file).replace("\r\n", "\n");

    var played = play(written);

    if (System.getProperty("write") != null) {
      Files.writeString(file, played);
    } else {
      assertThat(played).isEqualTo(written);
    }
  }

  /// The comments and commands of a transcript with what comes of them now.
  private static String play(String written) {
    var played = new StringBuilder();
    ScriptedCluster cluster = null;
    for (var line : written.lines().toList()) {
      if (line.startsWith("> ")) {
        var words = line.substring(2).split(" ");
        played.append(line).append('\n');
        if (words[0].equals("cluster")) {
          cluster = begin(List.of(words));
        } else {
          var before = cluster.position();
          perform(cluster, words);
          cluster.since(before).stream()
              .filter(entry -> isTold(entry.event()))
              .forEach(entry -> played.append(words(entry)).append('\n'));
        }
      } else if (!line.startsWith("  ")) {
        played.append(line).append('\n');
      }
    }
    return played.toString();
  }

  /// `cluster of 3 [with logs] [by part0]`; time passes until its first round is over.
  private static ScriptedCluster begin(List<String> words) {
    var cluster =
        new ScriptedCluster(
            Integer.parseInt(words.get(2)),
            words.contains("part0") ? Rule.VERSIONED : Rule.PN,
            words.contains("logs"));
    cluster.run(50 * ScriptedCluster.HOP_NANOS);
    return cluster;
  }

  private static void perform(ScriptedCluster cluster, String[] words) {
    switch (words[0]) {
      case "wait" -> cluster.run(Long.parseLong(words[1]) * 1_000_000);
      case "cut" -> cluster.setCut(words[1], words[2], true);
      case "heal" -> cluster.setCut(words[1], words[2], false);
      case "crash" -> cluster.crash(words[1]);
      case "restart" -> cluster.restart(words[1]);
      default -> {
        // "n1 +1 n2 -1": at the same moment
        for (var i = 0; i < words.length; i += 2) {
          cluster.count(words[i], Integer.parseInt(words[i + 1]));
        }
      }
    }
  }

  /// Sockets come and go with the frames, and the plans of a node for its next round matter to
  /// nobody else.
  private static boolean isTold(JournalEvent event) {
    return Stream.of(
            JournalEvent.SocketOpened.class,
            JournalEvent.SocketClosed.class,
            JournalEvent.RoundRescheduled.class)
        .noneMatch(kind -> kind.isInstance(event));
  }

  private static String words(JournalEntry entry) {
    return String.format(
        Locale.ROOT, "  %4d ms  %s", entry.atNanos() / 1_000_000, EventText.line(entry.event()));
  }
}
