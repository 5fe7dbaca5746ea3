package hearsay.fuzz;

import hearsay.engine.net.http.FuzzedRequests;
import hearsay.engine.protocol.FuzzedFrames;
import hearsay.engine.protocol.FuzzedPayloads;
import hearsay.engine.wal.format.FuzzedLogs;
import hearsay.journal.file.FuzzedSessions;
import hearsay.teach.lesson.file.FuzzedLessons;
import hearsay.verify.maelstrom.FuzzedConversations;
import hearsay.verify.rule.FuzzedStories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/// All that are fuzzed.
enum Readers {
  FRAMES(new FuzzedFrames()),
  PAYLOADS(new FuzzedPayloads()),
  LOGS(new FuzzedLogs()),
  SESSIONS(new FuzzedSessions()),
  LESSONS(new FuzzedLessons()),
  STORIES(new FuzzedStories()),
  REQUESTS(new FuzzedRequests()),
  CONVERSATIONS(new FuzzedConversations());

  private static final Path KEPT = Path.of("src", "test", "resources", "hearsay", "fuzz");

  private final FuzzedReader reader;

  Readers(FuzzedReader reader) {
    this.reader = reader;
  }

  FuzzedReader reader() {
    return reader;
  }

  /// Where the bytes are kept that once broke it.
  Path kept() {
    return KEPT.resolve(name().toLowerCase(Locale.ROOT));
  }

  List<Path> keptFiles() throws IOException {
    if (!Files.isDirectory(kept())) {
      return List.of();
    }
    try (var files = Files.list(kept())) {
      return files.sorted().toList();
    }
  }
}
