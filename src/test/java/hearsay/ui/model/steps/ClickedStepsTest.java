package hearsay.ui.model.steps;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.file.Recording.Position;
import hearsay.journal.text.StepText;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// How drags and repeated clicks appear in the list of steps.
class ClickedStepsTest {
  private final Presenter user = new Presenter(ClusterSettings.of(4).withHost(new MemoryHost()));

  ClickedStepsTest() throws IOException {}

  @AfterEach
  void close() {
    user.close();
  }

  private void dragAcross(String... links) {
    var crossed =
        Stream.of(links)
            .map(it -> new Link(it.substring(0, 2), it.substring(3)))
            .collect(Collectors.toSet());
    user.act(it -> it.links().cut(crossed));
  }

  private List<String> stacks() {
    return user.list().stacks().stream().map(user.list()::label).toList();
  }

  private static Set<String> nodes(int first, int last) {
    return IntStream.rangeClosed(first, last).mapToObj(it -> "n" + it).collect(Collectors.toSet());
  }

  @Test
  void dragThatMakesSidesIsASplitFromLeftToRight() {
    var right = new Position(1, 0);
    user.model.partitions().setPositionSource(() -> Map.of("n1", right, "n2", right));

    dragAcross("n1-n3", "n1-n4", "n2-n3", "n2-n4");

    assertThat(user.taken()).containsExactly("split n3 n4 | n1 n2");
  }

  @Test
  void dragDuringAPartitionKeepsTheIslandsInTheirOrder() {
    var right = new Position(1, 0);
    user.model.partitions().setPositionSource(() -> Map.of("n4", right));
    dragAcross("n1-n4", "n2-n4", "n3-n4");
    user.model.partitions().setPositionSource(() -> Map.of("n1", right, "n2", right, "n3", right));

    dragAcross("n1-n2", "n1-n3");

    assertThat(user.taken()).last().asString().endsWith("| n4");
  }

  @Test
  void dragIsASplitOnlyIfThatCutsTheSameLinks() {
    dragAcross("n1-n2", "n1-n3");
    dragAcross("n1-n4", "n2-n3");
    dragAcross("n2-n3", "n2-n4");

    assertThat(user.list().steps())
        .map(it -> it instanceof Step.Split)
        .containsExactly(false, false, true);
    assertThat(user.lab.now().cutLinks()).hasSize(2 * 5);
  }

  @Test
  void sidesTooLargeToListAreCounted() {
    var texts = Texts.of(StepText.class);

    assertThat(StepText.label(new Step.Split(List.of(nodes(1, 74), nodes(75, 150)))))
        .isEqualTo(texts.get("move.split.sizes", "74 | 76"));
    assertThat(StepText.label(new Step.Split(List.of(nodes(1, 2), nodes(3, 3)))))
        .isEqualTo(texts.get("move.split", "n1, n2 | n3"));
  }

  @Test
  void repeatedClicksStackUpToTheMomentShown() {
    user.increment("n2");
    user.act(it -> IntStream.range(0, 12).forEach(_ -> it.operations().operate("n1", 1)));
    user.act(it -> it.operations().operate("n1", -1));
    assertThat(stacks()).containsExactly("n2+1", "n1+12", "n1-1");
    assertThat(user.taken()).hasSize(14);

    user.act(it -> it.steps().goTo(user.list().stacks().get(1).last()));
    user.back();
    user.back();

    assertThat(stacks()).containsExactly("n2+1", "n1+10", "n1+2", "n1-1");
    assertThat(user.taken()).hasSize(11);
  }
}
