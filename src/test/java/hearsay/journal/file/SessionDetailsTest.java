package hearsay.journal.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.base.text.Detail;
import hearsay.journal.file.migration.LegacyDetails;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.pcollections.PMap;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.ObjectReader;

class SessionDetailsTest {
  private final ObjectReader json =
      RecordingJson.MAPPER
          .readerFor(Detail.class)
          .withAttribute(StateTable.class, new StateTable())
          .withAttribute(MemoryBudget.class, new MemoryBudget(1 << 20));
  private final ObjectReader legacy =
      json.withAttribute(LegacyDetails.Cache.class, new LegacyDetails.Cache());

  @Test
  void onlyOldRecordingsHaveTheirSentencesMapped() {
    assertThat(legacy.<Detail>readValue("\"link cut\"")).isEqualTo(Detail.of("cut"));
    assertThat(json.<Detail>readValue("\"link cut\"")).isEqualTo(Detail.literal("link cut"));
  }

  @Test
  void anArgumentIsNeverTakenForAnOldSentence() {
    assertThat(legacy.<Detail>readValue("[\"card.heard\",\"closed\"]"))
        .isEqualTo(Detail.of("card.heard", "closed"));
  }

  @Test
  void lossCountsAreReadInBothForms() {
    var type = new TypeReference<PMap<Detail, Long>>() {};
    var expected = Map.of(Detail.of("cut"), 2L);
    assertThat(legacy.forType(type).<Object>readValue("{\"link cut\":2}")).isEqualTo(expected);
    assertThat(json.forType(type).<Object>readValue("[[[\"cut\"],2]]")).isEqualTo(expected);
  }

  @Test
  void exportsHaveKeys() {
    assertThat(RecordingJson.MAPPER.writeValueAsString(Detail.of("lost"))).isEqualTo("[\"lost\"]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"[]", "7", "[\"no.such.key\"]", "[\"card.heard\",null]"})
  void malformedDetailsAreRejected(String text) {
    assertThatThrownBy(() -> json.readValue(text)).isInstanceOf(MalformedValueException.class);
  }
}
