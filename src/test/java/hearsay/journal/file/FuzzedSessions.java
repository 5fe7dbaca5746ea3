package hearsay.journal.file;

import hearsay.engine.crdt.Rule;
import hearsay.fuzz.FuzzedReader;
import hearsay.journal.CustomJournal;
import hearsay.journal.RandomStory;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// A session's text, as somebody may send it round. Of one that is taken, every moment can be
/// shown.
public final class FuzzedSessions implements FuzzedReader {
  private static final int EVENTS = 12;
  private static final long MAX_MEMORY_BYTES = 10_000_000;

  @Override
  public boolean accepts(byte[] bytes) throws IOException {
    try {
      var text = new ByteArrayInputStream(bytes);
      var journal = new RecordingReader(text, MAX_MEMORY_BYTES).read().journal();
      for (var position = journal.begin(); position <= journal.end(); position++) {
        journal.snapshotAt(position);
      }
      return true;
    } catch (RecordingException e) {
      return false;
    }
  }

  @Override
  public List<byte[]> examples() throws IOException {
    var examples = new ArrayList<byte[]>();
    for (var rule : Rule.values()) {
      if (rule.isOperationBased()) {
        continue;
      }
      var story =
          rule.isCustom()
              ? CustomJournal.sample(rule).entries()
              : rule.type().isCounter()
                  ? RandomStory.of(rule, 1, EVENTS).entries()
                  : CartRecordingTest.run(rule).entries();
      for (var kept : List.of(EVENTS / 2, story.size())) {
        var session = SessionFixtures.of(SessionFixtures.journal(story, kept));
        var text = String.join("\n", SessionFixtures.lines(session));
        examples.add(text.getBytes(StandardCharsets.UTF_8));
      }
    }
    for (var name : List.of("causal", "compacted", "resent")) {
      examples.add(OperationRecordingTest.text(name).getBytes(StandardCharsets.UTF_8));
    }
    return examples;
  }
}
