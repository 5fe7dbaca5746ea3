package hearsay.cli.option;

import hearsay.cli.support.CommandTexts;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.journal.event.Consistency;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Converter for `eventual`, `linearizable`, a pair `W,R`, or one level for both W and R.
public final class ConsistencyConverter implements ITypeConverter<Consistency> {
  @Override
  public Consistency convert(String text) {
    if (text.strip().equalsIgnoreCase("eventual")) {
      return Consistency.EVENTUAL;
    }
    var parts = text.split(",", 2);
    var write = ConsistencyLevel.parse(parts[0]).orElseThrow(() -> invalid(text));
    var read = ConsistencyLevel.parse(parts[parts.length - 1]).orElseThrow(() -> invalid(text));
    if (write.isLinearizable() && parts.length == 2) {
      throw invalid(text);
    }
    return new Consistency(write.isLinearizable() ? ConsistencyLevel.MAJORITY : write, read);
  }

  private static TypeConversionException invalid(String text) {
    return new TypeConversionException(CommandTexts.get("consistency.invalid", text));
  }
}
