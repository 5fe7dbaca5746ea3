package hearsay.ui.spacetime;

import static hearsay.base.text.Wording.SPACETIME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import hearsay.Sweep;
import hearsay.engine.crdt.Rule;
import hearsay.journal.file.Recording;
import hearsay.journal.spacetime.Arrow;
import hearsay.journal.spacetime.DiagramEvent;
import hearsay.journal.spacetime.DiagramIndex;
import hearsay.journal.spacetime.DiagramReader;
import hearsay.journal.spacetime.EventLabels;
import hearsay.journal.spacetime.FrameFilter;
import hearsay.journal.spacetime.LabelText;
import hearsay.ui.spacetime.layout.DiagramFrame;
import hearsay.ui.spacetime.layout.DiagramFrame.ArrowShape;
import hearsay.ui.spacetime.layout.DiagramFrame.EventShape;
import hearsay.ui.spacetime.layout.DiagramLabel;
import hearsay.ui.spacetime.layout.DiagramLabel.Role;
import hearsay.ui.spacetime.layout.DiagramMoment;
import hearsay.ui.spacetime.layout.Labelling;
import hearsay.ui.spacetime.layout.Point;
import hearsay.ui.spacetime.layout.Polyline;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// No label is missing or ambiguous in a story of up to 5 nodes and 20 steps.
class LabelPlacementTest {
  static List<Rule> rules() {
    return Rule.BUILT_IN;
  }

  @ParameterizedTest
  @MethodSource("rules")
  @Tag("long")
  void everyLabelOfARandomStoryHasAClearPlace(Rule rule) throws Exception {
    check(rule, rules().indexOf(rule));
  }

  @ParameterizedTest
  @MethodSource("rules")
  @Tag("long")
  @Sweep.WholeOnly
  void everyLabelOfManyRandomStoriesHasAClearPlace(Rule rule) throws Exception {
    for (int i = 1; i <= 6; i++) {
      check(rule, 100 * i + rules().indexOf(rule));
    }
  }

  @Test
  @Tag("long")
  void anAutomaticStoryLosesNoLabel() throws Exception {
    var story = "nodes 5; manual off; n1+1; split n1 n4 n5 | n2 n3; n2+1; n4-1; heal everything";
    check(Figures.record(Rule.PN, story), story);
  }

  private static void check(Rule rule, long seed) throws Exception {
    var story = randomStory(rule, new Random(seed * 7_919));
    check(Figures.record(rule, story), "seed " + seed + ", " + rule + ": " + story);
  }

  private static void check(Recording session, String story) {
    var index = DiagramReader.readAll(session.journal(), Long.MAX_VALUE);
    index.classifyInFlight(session.journal().latest());
    for (var kind : EnumSet.complementOf(EnumSet.of(EventLabels.BOXES))) {
      var texts = new LabelText(index, FrameFilter.UPDATES, kind);
      var figure = Figures.frame(session, kind);
      assertThat(figure.labels())
          .as(story)
          .allMatch(it -> it.left() >= 0 && it.left() + it.width() <= figure.plot().width());
      assertThat(figure.events())
          .as(story)
          .hasSameSizeAs(DiagramEvent.between(index, FrameFilter.UPDATES, 0, Double.MAX_VALUE));
      check(figure, texts, false, kind + " of " + story);
      check(window(index, kind, 1_366, 1_000), texts, false, kind + " on screen, " + story);
      if (kind != EventLabels.NONE) {
        var question = Figures.frame(session, kind, true);
        assertThat(question.hasCrossedBox())
            .as("a box is crossed in %s of %s", kind, story)
            .isFalse();
        var onSheet = new Labelling(kind, true, Labelling.Medium.SHEET, true);
        assertThat(OffscreenDiagramView.flaw(OffscreenDiagramView.whole(session, onSheet, 0, 0)))
            .as("%s on a sheet, %s", kind, story)
            .isEmpty();
        check(question, texts, true, "blank " + kind + " of " + story);
      }
    }
  }

  private static String randomStory(Rule rule, Random random) {
    int nodes = 2 + random.nextInt(4);
    var updates =
        rule.type().isCounter()
            ? List.of("+1", "+2", rule == Rule.VERSIONED ? "+10" : "-10")
            : List.of("+milk", "+bread", "+eggs");
    var senders = new ArrayList<Integer>();
    var steps = new ArrayList<String>();
    while (steps.size() < 20) {
      int node = random.nextInt(nodes);
      var name = random.nextInt(3) == 0 ? "=e" + steps.size() : "";
      var update = "n" + (node + 1) + updates.get(random.nextInt(updates.size()));
      int kind = random.nextInt(senders.isEmpty() ? 3 : 6);
      if (kind == 0) {
        steps.add("n" + (node + 1) + "=local" + steps.size());
      } else if (kind < 3) {
        senders.add(node);
        steps.add(update + ">m" + senders.size() + name);
      } else {
        int message = random.nextInt(senders.size());
        int receiver = (senders.get(message) + 1 + random.nextInt(nodes - 1)) % nodes;
        steps.add("m" + (message + 1) + ">n" + (receiver + 1) + name);
      }
    }
    return "nodes " + nodes + "; " + String.join(" ", steps);
  }

  private static DiagramFrame window(DiagramIndex index, EventLabels kind, int width, int height) {
    var viewModel = new DiagramViewModel();
    viewModel.setLabels(Labelling.of(kind, false));
    var moment =
        new DiagramMoment(index.end(), 0, 0, 0, true, true, DiagramMoment.Focus.NONE, List.of());
    return viewModel.frame(index, moment, width, height, 16, 1);
  }

  private static void check(DiagramFrame frame, LabelText texts, boolean isBlank, String story) {
    assertThat(Figures.texts(frame)).as(story).doesNotContain(SPACETIME.text("labels.missing"));
    // The names of the nodes stand in the margin.
    var labels = frame.labels().stream().filter(it -> it.x() > 1.5 * frame.plot().em()).toList();
    for (var label : labels) {
      assertThat(labels).as(story).filteredOn(it -> overlap(label, it)).hasSize(1);
      assertThat(frame.events()).as(story).allMatch(it -> distance(label, it) > 2);
    }
    for (var shape : frame.events()) {
      var own =
          frame.labels().stream()
              .filter(it -> it.role() != Role.MESSAGE && distance(it, shape) < 1.5 * it.size())
              .filter(it -> nearest(frame, it).equals(shape))
              .toList();
      var lines = isBlank ? List.<String>of() : texts.of(shape.event());
      assertThat(own.stream().filter(DiagramLabel::isOfEvent).map(DiagramLabel::text))
          .as(story)
          .isEqualTo(lines.isEmpty() && !isBlank ? List.of() : List.of(String.join("\n", lines)));
      var caption = own.stream().filter(it -> !it.isOfEvent()).map(DiagramLabel::text).toList();
      var mark = shape.event().mark();
      assertThat(String.join(" ", caption)).as(story).contains(shape.event().name());
      if (mark != null && shape.event().received().isEmpty() && !isBlank) {
        assertThat(String.join(" ", caption)).as(story).contains(mark.text());
      }
    }
    checkMessageNames(frame, isBlank ? texts::name : texts::of, story);
  }

  private static void checkMessageNames(
      DiagramFrame frame, Function<Arrow, String> texts, String story) {
    var names = frame.labels().stream().filter(it -> it.role() == Role.MESSAGE).toList();
    assertThat(names)
        .as(story)
        .map(DiagramLabel::text)
        .containsExactlyInAnyOrderElementsOf(
            frame.arrows().stream()
                .map(it -> texts.apply(it.arrow()))
                .filter(it -> !it.isEmpty())
                .toList());
    for (var name : names) {
      var leader = frame.leaders().stream().filter(it -> distance(name, it.end()) < 0.01).findAny();
      Comparator<ArrowShape> nearness =
          Comparator.comparingDouble(it ->
              leader.isPresent()
                  ? it.course().distanceTo(leader.get().start())
                  : distance(name, it.course()));
      var arrow = frame.arrows().stream().min(nearness).orElseThrow().arrow();
      assertThat(texts.apply(arrow)).as(story).isEqualTo(name.text());
    }
  }

  @Test
  void aLongStoryScrollsInASmallWindowAndKeepsItsLabels() throws Exception {
    var index =
        DiagramReader.readAll(
            Figures.record(Rule.PN, Figures.NINE_MESSAGES).journal(), Long.MAX_VALUE);
    var frame = window(index, EventLabels.VECTOR, 480, 420);

    assertThat(frame.events()).hasSizeBetween(4, 17);
    assertThat(frame.events().getLast().event().received().getFirst().name()).isEqualTo("m9");
    assertThat(Figures.eventLabels(frame)).hasSameSizeAs(frame.events());
  }

  @Test
  @Tag("long")
  void arrowsKeepTheirRouteWhenSteppingBack() throws Exception {
    var story =
        "n1+1>m1 n2+1>m2 m1>n2 m1>n3 n3+1>m3 m2>n4 m3>n4 n4+1>m4 m4>n1 m3>n2 m2>n1 m4>n3 m1>n4";
    var session = Figures.record(Rule.PN, story);
    var last =
        window(
            DiagramReader.readAll(session.journal(), Long.MAX_VALUE),
            EventLabels.VECTOR,
            1_200,
            420);

    for (var step : session.bookmarks()) {
      var index = DiagramReader.readAll(session.journal(), step.position());
      var earlier = window(index, EventLabels.VECTOR, 1_200, 420);
      for (int i = 0; i < earlier.arrows().size(); i++) {
        if (earlier.arrows().get(i).outcome().isDelivered()) {
          assertThat(shape(earlier.arrows().get(i)))
              .as("arrow %d after %s", i, step.name())
              .containsExactly(shape(last.arrows().get(i)), within(0.01));
        }
      }
    }
  }

  /// Returns the coordinates of an arrow's points as fractions of its width and height.
  private static double[] shape(ArrowShape arrow) {
    return arrow.course().points().stream()
        .flatMap(it ->
            List.of(
                (it.x() - arrow.x1()) / (arrow.x2() - arrow.x1()),
                (it.y() - arrow.y1()) / (arrow.y2() - arrow.y1()))
                .stream())
        .mapToDouble(it -> it)
        .toArray();
  }

  private static EventShape nearest(DiagramFrame frame, DiagramLabel label) {
    return frame.events().stream()
        .min(Comparator.comparingDouble(it -> distance(label, it)))
        .orElseThrow();
  }

  private static double distance(DiagramLabel label, EventShape event) {
    return distance(label, new Point(event.x(), event.y()));
  }

  private static double distance(DiagramLabel label, Point point) {
    return label.nearest(point).distanceTo(point);
  }

  private static double distance(DiagramLabel label, Polyline line) {
    if (line.distanceTo(label.centre()) > label.width() + label.height()) {
      return Double.MAX_VALUE;
    }
    // Samples the line every two pixels.
    double nearest = distance(label, line.start());
    double along = 2;
    for (int i = 1; i < line.points().size(); i++) {
      var from = line.points().get(i - 1);
      var to = line.points().get(i);
      double length = from.distanceTo(to);
      for (; along <= length; along += 2) {
        nearest = Math.min(nearest, distance(label, from.towards(to, along / length)));
      }
      along -= length;
    }
    return nearest;
  }

  private static boolean overlap(DiagramLabel one, DiagramLabel other) {
    return one.left() < other.left() + other.width()
        && other.left() < one.left() + one.width()
        && one.top() < other.bottom()
        && other.top() < one.bottom();
  }
}
