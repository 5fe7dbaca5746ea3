package hearsay.engine.wal.format;

import hearsay.engine.crdt.CounterState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Reads the records of a log's file one by one, where recovery gives only their result.
public final class FileRecords {
  private FileRecords() {}

  public record Found(CounterState content, boolean isSnapshot) {}

  public static List<Found> read(Path file) throws IOException {
    var bytes = ByteBuffer.wrap(Files.readAllBytes(file));
    var header = (SegmentHeader.Reading.Found) SegmentHeader.read(bytes);
    var rule = header.header().rule();
    long count = SegmentReader.read(bytes, header, new LoggedState(rule)).records();
    var cursor = new RecordCursor(bytes, header.header().number());
    var records = new ArrayList<Found>();
    for (int at = header.bytes(); records.size() < count; at = cursor.end()) {
      var _ = cursor.moveTo(at);
      var content = new LoggedState(rule);
      var body = new BodyReader(bytes, content);
      var _ = body.replay(cursor);
      records.add(new Found(content.state(), body.isSnapshot(cursor)));
    }
    return records;
  }
}
