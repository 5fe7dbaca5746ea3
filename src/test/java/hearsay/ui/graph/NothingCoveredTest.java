package hearsay.ui.graph;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Seeds;
import hearsay.Sweep;
import hearsay.ui.draw.PaintedShapes;
import hearsay.ui.draw.PixelLayer;
import hearsay.ui.graph.card.NodeCard;
import hearsay.ui.graph.geometry.Box;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Labeled;
import javafx.scene.layout.Region;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// No text on a card's face, other than its port, is covered, clipped or cut short by anything that
/// stands still. What is at another place a moment later is only passing. And cards that hold the
/// same updates have the same fill.
@Tag("long")
class NothingCoveredTest {
  private static final long MOMENT_NANOS = 120_000_000;

  /// The overlap that rounding and a glyph's side bearings explain, in pixels.
  private static final double TOLERANCE = 1;

  /// The height of a digit, in em.
  private static final double DIGIT_HEIGHT = 0.73;

  /// The style classes of the labels on a card's edges.
  private static final Set<String> EDGE_LABELS = Set.of("badge", "happening", "light-badge");

  /// Something that is drawn.
  ///
  /// @param card the card to which it belongs; empty for a message or its mark
  private record Part(String card, String name, Box box) {}

  private record Frame(List<Part> texts, List<Part> covers, List<String> cutShort) {}

  static LongStream seeds() {
    return Sweep.IS_WHOLE ? Seeds.from(0, 44) : Seeds.from(0, 2).map(it -> 18 * it);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void everyTextCanBeReadAndEqualUpdatesLookAlike(long seed) throws IOException {
    var faults = new TreeMap<String, Long>();
    try (var stage = new RandomStage(seed)) {
      stage.play(it -> check(it, faults));

      assertThat(faults).as("faults and their first positions, with %s", stage).isEmpty();
    }
  }

  private static void check(RandomStage stage, Map<String, Long> faults) {
    checkFills(stage, faults);
    var before = frame(stage);
    stage.advance(MOMENT_NANOS);
    var frame = frame(stage);
    var found = new ArrayList<>(frame.cutShort);
    found.retainAll(before.cutShort);
    var covers = frame.covers.stream().filter(Set.copyOf(before.covers)::contains).toList();
    var whole = box(stage.view());
    for (var text : frame.texts.stream().filter(Set.copyOf(before.texts)::contains).toList()) {
      var ink = text.box.grown(-TOLERANCE);
      if (!whole.contains(ink)) {
        found.add(text.name + " leaves the stage");
      }
      covers.stream()
          .filter(it -> it.box.overlaps(ink) && !(it.card.equals(text.card) && isCard(it)))
          .forEach(it -> found.add(text.name + " is under " + it.name));
    }
    found.forEach(it -> faults.putIfAbsent(it, stage.snapshot().position()));
  }

  private static void checkFills(RandomStage stage, Map<String, Long> faults) {
    var now = stage.snapshot();
    var firsts = new HashMap<Object, NodeCard>();
    for (var card : stage.cards()) {
      var node = now.node(card.name()).orElseThrow();
      if (node.isRunning()) {
        var updates =
            List.of(
                now.knowledge().applied(node).totals(),
                now.operations().lineages().firstHeldBy(node.name()));
        var first = firsts.computeIfAbsent(updates, _ -> card);
        if (!fill(card).equals(fill(first))) {
          faults.putIfAbsent(card.name() + " is not filled like " + first.name(), now.position());
        }
      }
    }
  }

  /// Returns the colour of a card's body, and the colour and place of each band in percent.
  private static List<Object> fill(NodeCard card) {
    var look = new ArrayList<Object>(List.of(card.getBackground().getFills().getLast().getFill()));
    if (card.lookup("#fill-" + card.name()) instanceof Region bands
        && bands.getBackground() != null) {
      for (var band : bands.getBackground().getFills()) {
        look.add(band.getFill());
        look.add(Math.round(100 * band.getInsets().getLeft() / bands.getWidth()));
        look.add(Math.round(100 * band.getInsets().getTop() / bands.getHeight()));
      }
    }
    return look;
  }

  private static boolean isCard(Part part) {
    return part.name.equals(part.card);
  }

  private static Frame frame(RandomStage stage) {
    var frame = new Frame(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    for (var card : stage.cards()) {
      frame.covers.add(new Part(card.name(), card.name(), box(card)));
      for (var child : visibleChildren(card).toList()) {
        if (child.getStyleClass().stream().anyMatch(EDGE_LABELS::contains)) {
          frame.covers.add(new Part(card.name(), "a label of " + card.name(), box(child)));
        } else {
          addTexts(child, card, frame);
        }
      }
    }
    var layers = visibleChildren(stage.view()).filter(PixelLayer.class::isInstance).toList();
    for (var shape : PaintedShapes.of((PixelLayer) layers.getLast())) {
      frame.covers.add(new Part("", "a message or mark", shape.box()));
    }
    return frame;
  }

  private static void addTexts(Node node, NodeCard card, Frame frame) {
    if (node instanceof Text text && !text.getText().isBlank()) {
      var name = "\"%s\" on %s".formatted(text.getText(), card.name());
      var ink = ink(text);
      frame.texts.add(new Part(card.name(), name, ink));
      if (text.getParent() instanceof Labeled label && !text.getText().equals(label.getText())) {
        frame.cutShort.add(name + " is cut short");
      } else if (ink.x() < box(card).x() - TOLERANCE
          || ink.right() > box(card).right() + TOLERANCE) {
        frame.cutShort.add(name + " leaves its card");
      }
    } else if (node instanceof Parent parent && !node.getStyleClass().contains("port")) {
      visibleChildren(parent).forEach(it -> addTexts(it, card, frame));
    }
  }

  private static Stream<Node> visibleChildren(Parent parent) {
    return parent.getChildrenUnmodifiable().stream()
        .filter(it -> it.isVisible() && it.getOpacity() > 0);
  }

  /// Returns the bounds of a text's digits and capitals, without the room around its line.
  private static Box ink(Text text) {
    var line = box(text);
    double height = DIGIT_HEIGHT * text.getFont().getSize();
    return new Box(line.x(), line.y() + text.getBaselineOffset() - height, line.width(), height);
  }

  private static Box box(Node node) {
    var bounds = node.localToScene(node.getLayoutBounds());
    return new Box(bounds.getMinX(), bounds.getMinY(), bounds.getWidth(), bounds.getHeight());
  }
}
