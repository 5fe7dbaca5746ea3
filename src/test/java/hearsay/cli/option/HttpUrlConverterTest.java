package hearsay.cli.option;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.cli.support.CommandTexts;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

class HttpUrlConverterTest {
  @ParameterizedTest
  @CsvSource({
    "http://lab5:8000, http://lab5:8000",
    "http://lab_server:8000/, http://lab_server:8000",
    "HTTP://127.0.0.1:8000, http://127.0.0.1:8000",
    "http://[::1]:8000, http://[::1]:8000",
    "https://lab5:8000, https://lab5:8000",
    "https://lab5, https://lab5:443",
    "http://lab5.uni.example, http://lab5.uni.example:80"
  })
  void takesAnyNameThatAHostMayHave(String text, String url) {
    assertThat(ValueConverters.toUrl(text)).hasToString(url);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "lab5:8000",
        "ftp://lab5:8000",
        "http://lab5:0",
        "http://lab5:70000",
        "http://me@lab5:8000",
        "http://lab5:8000/peers",
        "http://lab5:8000?x",
        "http://::1:8000",
        "http://la b5:8000"
      })
  void refusesWhatIsNoServer(String text) {
    assertThatThrownBy(() -> ValueConverters.toUrl(text))
        .isInstanceOf(TypeConversionException.class)
        .hasMessage(CommandTexts.get("url.none", text));
  }
}
