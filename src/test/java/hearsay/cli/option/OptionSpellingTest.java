package hearsay.cli.option;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

class OptionSpellingTest {
  @Test
  void integersMayBeGroupedButNeverOverflow() {
    var option = OptionSpec.builder("-n").type(int.class).build();
    var command =
        NumberConverters.register(new CommandLine(CommandSpec.create().addOption(option)));
    assertThat(command.parseArgs("-n", "10,000").matchedOptionValue("-n", 0)).isEqualTo(10_000);
    assertThatThrownBy(() -> command.parseArgs("-n", "4294967297"))
        .isInstanceOf(CommandLine.ParameterException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"10..1.000", "10-1000", "10 – 1,000"})
  void readsRanges(String text) {
    assertThat(NumberRange.parse(text)).isEqualTo(new NumberRange(10, 1000));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.5 min", "1m30s"})
  void readsTimesWithUnits(String text) {
    assertThat(ValueConverters.toDuration(text)).hasSeconds(90);
    assertThat(new PointInTimeConverter().convert(text).count()).isEqualTo(90_000);
  }
}
