package hearsay.teach.lesson.grade;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.ProcessNames;
import hearsay.teach.lesson.Page.Form;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypedNamesTest {
  private static final ProcessNames NAMES = new ProcessNames(List.of("New_York", "São_Paulo"));

  @ParameterizedTest
  @CsvSource({
    "NODE, new york, n1",
    "NODE, New_York, n1",
    "LINK, New York–São Paulo, n1-n2",
    "SIDE, SÃO PAULO and New York, n1 n2",
    "VECTOR, São Paulo: 1 New York: 2, n1:2 n2:1"
  })
  void aNameMayBeTypedAsItIsShown(Form form, String typed, String withIds) {
    var parser = new TypedAnswer(form, List.of(), 2, NAMES);

    assertThat(parser.parse(typed)).isPresent().isEqualTo(parser.parse(withIds));
  }

  @ParameterizedTest
  @CsvSource({"New York: 2 São Paulo: 1", "(New York = 2; São Paulo = 1)"})
  void soMayTheEntriesOfAVector(String typed) {
    assertThat(TypedVector.parse(typed, 2, NAMES)).isEqualTo(TypedVector.parse("2 1", 2, NAMES));
  }
}
