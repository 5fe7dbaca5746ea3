package hearsay.base.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PersonNamesTest {
  @ParameterizedTest
  @CsvSource({
    "en, Ann Zed;Anna Bee;cem;Đào;Dora;Işık;Ivy;Łucja;Mia;Oak;O’Neil;Øre;Özil;Paul;Zoe;анна;Борис",
    "de, Ärmel;Arzt;Weiß;Weit",
    "tr, Cuma;Çağrı;Işık;İpek;Ozan;Ömer;Suna;Şule;Zeynep"
  })
  void sortsAsAClassList(Locale language, String names) {
    var expected = List.of(names.split(";", -1));

    var order = Language.in(language, PersonNames::order);

    assertThat(expected.reversed().stream().sorted(order)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Ben Hazel       | HAZEL, ben     | true
          Ben Al Hazel    | hazelbenal     | true
          Ann-Mai O’Neil  | oneilannmai    | true
          Łucja Żak       | Zak Lucja      | true
          İpek Işık       | IPEK ISIK      | true
          Jörg Weiß       | Joerg Weiss    | true
          Jörg Müller     | mullerjorg     | true
          李明            | 明 李          | true
          Ben Hazel       | Ben            | false
          Ben Hazel       | bhazel         | false
          Amy Lee         | May Lee        | false
          Student 1       | Student 2      | false
          ?               | !              | false
          """)
  void recognisesOtherSpellingsOfAName(String one, String other, boolean isSame) {
    assertThat(PersonNames.areSame(one, other)).isEqualTo(isSame);
    assertThat(PersonNames.areSame(other, one)).isEqualTo(isSame);
  }
}
