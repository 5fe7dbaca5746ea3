package hearsay.base.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShortNamesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          New York, São Paulo, Lisbon, Frankfurt | NY, SP, Lis, Fra
          New York, New Jersey                   | NY, NJ
          San Jose, San Juan, Santa Cruz         | SJo, SJu, SC
          New York, North York                   | NeY, NoY
          Lisbon, Lima, Oslo, n4, n1000          | Lis, Lima, Oslo, n4, n1000
          Frankfurt, Freiburg                    | Fra, Fre
          Frankfurt, Franken                     | Frankf, Franke
          Ana, Anna, Anastasia, Annabel          | Ana, Anna, Anas, Annab
          Marta, Martin                          | Marta, Marti
          Alexandra, Alexander                   | Ale#2, Ale#1
          NY, New York                           | NY, NYo
          York, New York, New York 2             | York, NY, NY2
          Server 1, Server12, ServerA, Node 4    | S1, S12, SA, No4
          Москва, Нью Йорк, Θεσσαλονίκη          | Мос, НЙ, Θεσ
          東京, 東京第一支店, サーバー室          | 東京, 東京第, サーバ
          ירושלים, תל אביב, القاهرة              | ירו, תא, الق
          तिरुवनन्तपुरम्, 𐐔𐐯𐑅𐐨𐑉𐐯𐐻               | तिरुव, 𐐔𐐯𐑅
          storage-eu-east, storage-eu-west       | see, sew
          127.0.0.1:9001, 127.0.0.1:9002         | :9001, :9002
          10.0.0.1:9001, 10.0.0.2:9001           | 1:9001, 2:9001
          """)
  void eachNameHasOneDistinctForm(String names, String forms) {
    var list = List.of(names.split(", "));

    assertThat(new ShortNames(list, List.of()).in(names)).isEqualTo(forms);
    assertThat(new ShortNames(list.reversed(), List.of()).in(names)).isEqualTo(forms);
  }

  @Test
  void whatSurroundsANameStays() {
    var names = new ShortNames(List.of("New York", "Lisbon"), List.of());

    assertThat(names.in("New York′:2 Lisbon·1 Lisbons")).isEqualTo("NY′:2 Lis·1 Lisbons");
    assertThat(names.in("New York′ Lisbon′", 6)).isEqualTo("NY′ Lisbon′");
  }

  @Test
  void aSideYieldsToTheNodes() {
    var names = new ShortNames(List.of("Amelie"), List.of("America", "Far East", ""));

    assertThat(names.in("Amelie, America, Far East")).isEqualTo("Ame, Amer, FE");
  }

  @Test
  void manySimilarNamesStayDistinct() {
    var list = IntStream.range(0, 300).mapToObj(i -> "node-" + i + ".a.b.c.d.example.org").toList();

    assertThat(list).map(new ShortNames(list, List.of())::in).doesNotHaveDuplicates();
  }
}
