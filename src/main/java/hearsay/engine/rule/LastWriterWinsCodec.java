package hearsay.engine.rule;

import java.util.Optional;

/// Items, time in milliseconds, writer and update number: `milk,eggs;9000;n2#b7;1`.
final class LastWriterWinsCodec implements PayloadCodec<Optional<LastWriterWins.Write>> {
  @Override
  public String encode(Optional<LastWriterWins.Write> state) {
    var write = state.orElseThrow();
    return String.join(
        ";",
        PayloadText.of(write.items()),
        Long.toString(write.timeMillis()),
        PayloadText.of(write.writer()),
        Long.toString(write.number()));
  }

  @Override
  public Optional<LastWriterWins.Write> decode(String payload) {
    var fields = PayloadText.fields(payload, ";", 4);
    return Optional.of(
        new LastWriterWins.Write(
            PayloadText.items(fields.get(0)),
            PayloadText.number(fields.get(1), Long.MIN_VALUE, Long.MAX_VALUE),
            PayloadText.replica(fields.get(2)),
            PayloadText.count(fields.get(3))));
  }
}
