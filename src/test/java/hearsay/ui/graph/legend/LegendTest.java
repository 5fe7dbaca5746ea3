package hearsay.ui.graph.legend;

import static hearsay.ui.OnFx.onFx;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.story.Stories;
import hearsay.ui.graph.legend.SeenSymbols.Symbol;
import java.util.Set;
import java.util.stream.Stream;
import javafx.scene.control.Label;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.testfx.framework.junit5.ApplicationExtension;

@ExtendWith(ApplicationExtension.class)
class LegendTest {
  private static final Texts TEXTS = Texts.of(Legend.class, "symbols");

  @ParameterizedTest
  @CsvSource({"nodes 2; n1+1", "nodes 2; gossip push; n1+1"})
  void saysThatTheColoursAreHidden(String story) throws Exception {
    var now = Stories.record(Rule.PN, story).journal().latest();

    var words =
        onFx(() -> {
          var legend = new Legend();
          legend.show(Set.of(Symbol.HIDDEN_FILL), now, false);
          return legend.getChildren().stream().map(it -> ((Label) it).getText()).toList();
        });

    assertThat(words).contains(TEXTS.get("legend.hidden")).doesNotContain(TEXTS.get("legend.fill"));
  }

  @ParameterizedTest
  @CsvSource({"OPERATIONS_ARRIVAL, fill", "OPERATIONS_FIFO, fill delivered"})
  void explainsTheVectorOnlyIfCardsShowIt(Rule rule, String items) throws Exception {
    var now = Stories.record(rule, "nodes 2; n1+1>m1").journal().latest();

    var words =
        onFx(() -> {
          var legend = new Legend();
          legend.show(Set.of(Symbol.VERSION, Symbol.FILL), now, false);
          return legend.getChildren().stream().map(it -> ((Label) it).getText()).toList();
        });

    assertThat(words)
        .isEqualTo(Stream.of(items.split(" ")).map(it -> TEXTS.get("legend." + it)).toList());
  }
}
