package hearsay.ui.lesson;

import hearsay.base.text.Direction;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.Item;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Task.Question;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.grade.TypedNumber;
import hearsay.teach.lesson.grade.TypedVector;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.lesson.LessonAnswer;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.beans.binding.Bindings;
import javafx.beans.property.ObjectProperty;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The input controls that edit a question's draft answer. Keyboard shortcuts edit the same draft.
record AnswerForm(
    Question question,
    ClusterSnapshot cluster,
    Function<Page.Option, String> optionText,
    ObjectProperty<@Nullable Value> draft) {
  private static final Texts TEXTS = Texts.of(AnswerForm.class);

  Region build() {
    return switch (question.form()) {
      case CHOICE -> choice();
      case NUMBER -> number();
      case NODE -> singleChoice(nodes(), Value.Node::new, node -> node);
      case LINK -> singleChoice(links(), Value.UndirectedLink::new, NodeNames::undirected);
      case SIDE -> nodeSet();
      case ORDER -> order();
      case CART -> cart();
      case VECTOR -> vector();
    };
  }

  private List<String> nodes() {
    return cluster.running().stream().map(node -> node.name()).toList();
  }

  private List<Link> links() {
    return cluster.links().keySet().stream()
        .map(Link::undirected)
        .distinct()
        .sorted(NodeNames.LINK_ORDER)
        .toList();
  }

  private Region choice() {
    var group = new ToggleGroup();
    var options = question.options();
    var column = FormControls.column("answers");
    for (var i = 0; i < options.size(); i++) {
      var button = letter(i, optionText.apply(options.get(i)));
      button.setToggleGroup(group);
      button.setUserData(new Value.Count(BigInteger.valueOf(i + 1L)));
      column.getChildren().add(button);
    }
    bindToDraft(column, group);
    return column;
  }

  private static ToggleButton letter(int index, String text) {
    var letter = new Label(String.valueOf((char) ('A' + index)));
    letter.getStyleClass().add("letter");
    letter.setMinWidth(Region.USE_PREF_SIZE);
    var button = new ToggleButton(text, letter);
    button.getStyleClass().add("answer");
    button.setWrapText(true);
    button.setMinHeight(Region.USE_PREF_SIZE);
    button.setMaxWidth(Double.MAX_VALUE);
    return button;
  }

  /// Shows each draft in `view` until its page closes. The same draft serves all questions.
  private void followDraft(Region view, Consumer<@Nullable Value> show) {
    Visibility.whileShown(view, draft).subscribe(show);
  }

  private void bindToDraft(Region view, ToggleGroup group) {
    followDraft(
        view,
        chosen ->
            group.selectToggle(
                group.getToggles().stream()
                    .filter(toggle -> toggle.getUserData().equals(chosen))
                    .findFirst()
                    .orElse(null)));
    group
        .selectedToggleProperty()
        .addListener(
            (property, before, now) -> draft.set(now == null ? null : (Value) now.getUserData()));
  }

  private Region number() {
    var field = draftField();
    field.getStyleClass().add("answer-number");
    field.setAccessibleText(TEXTS.get("ask.number"));
    field
        .textProperty()
        .subscribe(text -> draft.set(TypedNumber.parse(text).map(Value.Count::new).orElse(null)));
    var error = PageParts.label(TEXTS.get("ask.number.invalid"), "answer-error");
    Visibility.bind(
        error,
        Bindings.createBooleanBinding(
            () -> draft.get() == null && !field.getText().strip().matches("[-−+]?"),
            draft,
            field.textProperty()));
    return new VBox(field, error);
  }

  /// The pane can be rebuilt while an answer is being typed, as after practice.
  private TextField draftField() {
    var typed = draft.get();
    return new TextField(typed == null ? "" : typed.text());
  }

  private Region vector() {
    int size = Value.Vector.sizeIn(cluster);
    var field = draftField();
    field.getStyleClass().addAll("answer-number", "answer-vector");
    field.setAccessibleText(TEXTS.get("ask.vector"));
    field.setPromptText(
        IntStream.rangeClosed(1, size)
            .mapToObj(n -> cluster.names().in("n" + n))
            .collect(Collectors.joining(", ", "(", ")")));
    var error = PageParts.label("", "answer-error");
    Visibility.bind(error, error.textProperty().isNotEmpty());
    field
        .textProperty()
        .subscribe(text -> {
          var typed = TypedVector.parse(text, size, cluster.names());
          draft.set(typed.vector());
          error.setText(text.isBlank() ? "" : cluster.names().in(typed.problem()));
        });
    return new VBox(field, error);
  }

  private <T> Region singleChoice(
      List<T> things, Function<T, Value> value, Function<T, String> name) {
    var group = new ToggleGroup();
    var flow = new FlowPane();
    flow.getStyleClass().add("answers");
    for (var thing : things) {
      var button = nodeButton(name.apply(thing));
      button.setToggleGroup(group);
      button.setUserData(value.apply(thing));
      flow.getChildren().add(button);
    }
    bindToDraft(flow, group);
    return flow;
  }

  private ToggleButton nodeButton(String text) {
    var button = new ToggleButton(cluster.names().in(text));
    button.setMnemonicParsing(false); // a name may contain an underscore
    return button;
  }

  private Region nodeSet() {
    var flow = new FlowPane();
    flow.getStyleClass().add("answers");
    var nodes = nodes();
    var buttons = nodes.stream().collect(Collectors.toMap(node -> node, this::nodeButton));
    Runnable consider =
        () -> {
          var names =
              buttons.entrySet().stream()
                  .filter(it -> it.getValue().isSelected())
                  .map(Map.Entry::getKey)
                  .collect(Collectors.toUnmodifiableSet());
          draft.set(names.isEmpty() ? null : new Value.Nodes(names));
        };
    buttons.values().forEach(button -> button.setOnAction(event -> consider.run()));
    // Nodes can also be selected in the graph.
    followDraft(
        flow,
        chosen -> {
          var names = chosen instanceof Value.Nodes(var some) ? some : Set.<String>of();
          buttons.forEach((node, button) -> button.setSelected(names.contains(node)));
        });
    nodes.forEach(node -> flow.getChildren().add(buttons.get(node)));
    return flow;
  }

  private Region cart() {
    var flow = new FlowPane();
    flow.getStyleClass().add("answers");
    for (var item : Item.values()) {
      var button = new ToggleButton(CartNames.item(item));
      button.setOnAction(_ -> draft.set(LessonAnswer.toggled(draft.get(), item)));
      followDraft(
          flow,
          chosen ->
              button.setSelected(chosen instanceof Value.Cart(var items) && items.contains(item)));
      flow.getChildren().add(button);
    }
    var nothing = new Value.Cart(Set.of());
    var empty = new ToggleButton(nothing.label());
    empty.setOnAction(_ -> draft.set(empty.isSelected() ? nothing : null));
    followDraft(flow, chosen -> empty.setSelected(nothing.equals(chosen)));
    flow.getChildren().add(empty);
    return flow;
  }

  private Region order() {
    var options =
        new ArrayList<>(IntStream.rangeClosed(1, question.options().size()).boxed().toList());
    var column = FormControls.column("answers");
    arrange(column, options);
    return column;
  }

  private void arrange(VBox column, List<Integer> options) {
    column
        .getChildren()
        .setAll(
            IntStream.range(0, options.size()).mapToObj(i -> line(column, options, i)).toList());
    draft.set(new Value.Ranking(options));
  }

  private HBox line(VBox column, List<Integer> options, int index) {
    var option = options.get(index) - 1;
    var name =
        new Label(
            Direction.labelled(
                (char) ('A' + option) + "  ", optionText.apply(question.options().get(option))));
    name.setWrapText(true);
    name.setMaxWidth(Double.MAX_VALUE);
    HBox.setHgrow(name, Priority.ALWAYS);
    return new HBox(
        name,
        moveButton(column, options, index, -1, TEXTS.get("up")),
        moveButton(column, options, index, 1, TEXTS.get("down")));
  }

  private Button moveButton(VBox column, List<Integer> options, int index, int by, String words) {
    var button = new Button(words);
    button.setMinWidth(Region.USE_PREF_SIZE);
    button.setDisable(index + by < 0 || index + by >= options.size());
    button.setOnAction(event -> {
      Collections.swap(options, index, index + by);
      arrange(column, options);
    });
    return button;
  }
}
