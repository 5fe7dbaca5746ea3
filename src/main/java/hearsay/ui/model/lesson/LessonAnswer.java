package hearsay.ui.model.lesson;

import hearsay.engine.crdt.Item;
import hearsay.journal.event.Link;
import hearsay.teach.lesson.Page.Form;
import hearsay.teach.lesson.Page.Task.Question;
import hearsay.teach.lesson.expression.Value;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.Set;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import org.jspecify.annotations.Nullable;

/// The draft answer to a lesson question. The user enters the answer in the lesson pane, with the
/// digit keys or by clicking the graph. Application thread only.
public final class LessonAnswer {
  private final Lessons lessons;

  private final ObjectProperty<@Nullable Value> draft = new SimpleObjectProperty<>();

  private final StringProperty reason = new SimpleStringProperty("");
  private final ReadOnlyStringWrapper firstEnd = new ReadOnlyStringWrapper("");

  LessonAnswer(Lessons lessons) {
    this.lessons = lessons;
    draft.subscribe(any -> firstEnd.set(""));
  }

  /// The answer that has not been submitted yet; null if there is none.
  public ObjectProperty<@Nullable Value> draftProperty() {
    return draft;
  }

  /// The user's optional justification of the answer.
  public StringProperty reasonProperty() {
    return reason;
  }

  /// The first endpoint of a link that the user is entering by typing two node numbers; empty when
  /// no link is being entered.
  public ReadOnlyStringProperty firstEndProperty() {
    return firstEnd.getReadOnlyProperty();
  }

  void clear() {
    draft.set(null);
    reason.set("");
    firstEnd.set("");
  }

  /// Selects the answer option, node, item or link endpoint numbered `digit`. Returns whether the
  /// key press was consumed.
  public boolean press(int digit) {
    return lessons.openQuestion().filter(question -> press(question, digit)).isPresent();
  }

  private boolean press(Question question, int digit) {
    var node = "n" + digit;
    switch (question.form()) {
      case CHOICE -> {
        return pick(question, digit);
      }
      case NODE, SIDE -> choose(node);
      case LINK -> chooseEnd(node);
      case CART -> chooseItem(digit);
      case NUMBER, ORDER, VECTOR -> {
        return false;
      }
    }
    return true;
  }

  private boolean pick(Question question, int number) {
    var isThere = number <= question.options().size();
    if (isThere && !isVotedOn()) {
      draft.set(new Value.Count(BigInteger.valueOf(number)));
    }
    return isThere;
  }

  /// The digit after those of the items chooses the empty cart.
  private void chooseItem(int digit) {
    var items = Item.values();
    if (digit == items.length + 1) {
      toggleDraft(new Value.Cart(Set.of()));
    } else if (digit >= 1 && digit <= items.length) {
      draft.set(toggled(draft.get(), items[digit - 1]));
    }
  }

  /// Adds an item to a draft cart or takes it out. Returns null if no item remains, because an
  /// empty cart must be chosen explicitly.
  public static @Nullable Value toggled(@Nullable Value cart, Item item) {
    var items = new HashSet<>(cart instanceof Value.Cart(var chosen) ? chosen : Set.<Item>of());
    if (!items.remove(item)) {
      items.add(item);
    }
    return items.isEmpty() ? null : new Value.Cart(items);
  }

  private void chooseEnd(String node) {
    var link = new Link(firstEnd.get(), node);
    var links = lessons.cluster().links();
    if (links.containsKey(link) || links.containsKey(link.reversed())) {
      choose(link);
      firstEnd.set("");
    } else if (isRunning(node)) {
      var isSame = node.equals(firstEnd.get());
      draft.set(null);
      firstEnd.set(isSame ? "" : node);
    }
  }

  private boolean isRunning(String node) {
    return lessons.cluster().running().stream().anyMatch(at -> at.name().equals(node));
  }

  /// Whether the current question expects an answer of this form. Returns false during a class
  /// vote, because a visible draft answer would influence the voters.
  public boolean isAskedFor(Form form) {
    return !isVotedOn()
        && lessons.openQuestion().filter(question -> question.form() == form).isPresent();
  }

  private boolean isVotedOn() {
    return lessons.votes().vote(lessons.shown()).hasStarted();
  }

  /// The value to highlight in the graph: the draft answer, or the correct answer once revealed.
  public @Nullable Value marked() {
    var outcome = new ShownPage(lessons.viewProperty().get()).outcome();
    if (outcome.isPresent()) {
      return outcome.get().key().right();
    }
    if (isVotedOn()) {
      return null;
    }
    return firstEnd.get().isEmpty() ? draft.get() : new Value.Node(firstEnd.get());
  }

  /// Toggles a node in the draft answer, and returns whether the question accepts that node.
  public boolean choose(String node) {
    if (isRunning(node) && isAskedFor(Form.NODE)) {
      toggleDraft(new Value.Node(node));
      return true;
    }
    if (isRunning(node) && isAskedFor(Form.SIDE)) {
      var names = new HashSet<>(chosen());
      if (!names.remove(node)) {
        names.add(node);
      }
      choose(names);
      return true;
    }
    return false;
  }

  private Set<String> chosen() {
    return draft.get() instanceof Value.Nodes(var names) ? names : Set.of();
  }

  /// Toggles a link in the draft answer, if the current question asks for a link.
  public void choose(Link link) {
    if (isAskedFor(Form.LINK)) {
      toggleDraft(new Value.UndirectedLink(link));
    }
  }

  /// Replaces the draft answer, if the current question asks for a set of nodes.
  public void choose(Set<String> nodes) {
    if (isAskedFor(Form.SIDE)) {
      draft.set(nodes.isEmpty() ? null : new Value.Nodes(nodes));
    }
  }

  private void toggleDraft(Value value) {
    @Nullable Value before = draft.get();
    draft.set(value.equals(before) ? null : value);
  }
}
