package hearsay.journal.description;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.DeliveryBuffer;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.protocol.Message;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.AuthorColours;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// What a state or a message holds, as a value and labelled rows in the current language. Views
/// draw a row by its [Kind], and do not know the rule.
///
/// @param value the number, or the items of a cart; empty for a message without a whole state, and
///   for a node that is down
public record Description(String value, List<Row> rows) {
  private static final Texts ROWS = Texts.of(Description.class, "rows");

  /// The rows that show what a state consists of, so that its value adds nothing.
  private static final Set<Kind> CONTENTS =
      Set.of(Kind.ENTRIES, Kind.SIBLING, Kind.DOTS, Kind.PRINTED, Kind.DELIVERED);

  /// What a node that is down holds. Its snapshot keeps the last state only to tell what is lost.
  public static final Description EMPTY = new Description("", List.of());

  public Description {
    rows = List.copyOf(rows);
  }

  /// What the cells of a row are.
  public enum Kind {
    /// Entries that add up to the value, or the other parts of a counter's message.
    ENTRIES,
    /// The same, where they are too many for a row.
    BAR,
    /// None: the label is a version number.
    VERSION,
    /// None: the label says it all.
    TEXT,
    /// A longer explanation, if any, of why an update was discarded.
    WARNING,
    /// The version vector of one version of a cart.
    SIBLING,
    /// The version vector of all that a state has seen.
    SEEN,
    /// The dots of one item.
    DOTS,
    /// The text that a rule file prints, of any length and with any characters.
    PRINTED,
    /// The vector of the operations that a node has delivered.
    DELIVERED,
    /// The vector of an operation in a buffer.
    BUFFERED,
    /// The vector of an operation in a message.
    OPERATION
  }

  /// A reason to emphasise a cell on a card, or to let it recede.
  public enum Mark {
    CHANGED,
    /// The entry lacks updates that are available.
    MISSING,
    /// The entry is empty on every node.
    UNUSED,
    /// The entry is empty, and the opened card's node does not know that its replica exists.
    UNKNOWN,
    UNCONFIRMED,
    POINTED_AT
  }

  /// One line, such as the entries, a sibling or a buffered operation.
  ///
  /// @param brief the label where there is little room; like `label`, it may be empty
  public record Row(Kind kind, String label, String brief, List<Cell> cells) {
    public Row {
      cells = List.copyOf(cells);
    }

    public static Row text(String text) {
      return new Row(Kind.TEXT, text, text, List.of());
    }

    public Row with(List<Cell> others) {
      return new Row(kind, label, brief, others);
    }

    /// Returns this row with other labels, such as short names.
    public Row map(UnaryOperator<String> labels) {
      var others = cells.stream().map(it -> it.labelled(labels.apply(it.label))).toList();
      return new Row(kind, labels.apply(label), labels.apply(brief), others);
    }

    /// Whether the cells are the entries of a version vector.
    public boolean isVector() {
      return kind == Kind.SIBLING || kind == Kind.SEEN;
    }

    /// Returns the texts of the cells, without the entries that have no updates.
    public List<String> texts() {
      return cells.stream().filter(cell -> !cell.isEmpty()).map(Cell::text).toList();
    }

    /// Returns the cells as unabridged text.
    public String content() {
      var text = String.join(" ", texts());
      if (isVector() && !text.isEmpty()) {
        return ROWS.get("version.vector", text);
      }
      return kind == Kind.PRINTED ? PrintedText.lines(text) : text;
    }

    /// Returns the label and the content, for tooltips and screen readers.
    public String sentence() {
      return switch (kind) {
        case ENTRIES, BAR -> String.join(", ", texts()).replace(":", ": ");
        case PRINTED -> label + ": " + PrintedText.excerpt(content());
        case BUFFERED, OPERATION, DELIVERED -> joined(" ", label, content());
        case VERSION, TEXT, WARNING, SIBLING, SEEN, DOTS -> joined(": ", label, content());
      };
    }

    /// Returns the row as short plain text. Only a printed state has several lines.
    public List<String> lines() {
      var text = String.join(" ", texts());
      var lines =
          switch (kind) {
            case PRINTED -> PrintedText.firstLines(text);
            case SIBLING -> List.of(text.isEmpty() ? brief : brief + " (" + text + ")");
            case SEEN -> List.of(text.isEmpty() ? "" : brief + " (" + text + ")");
            case BUFFERED -> List.of(ROWS.get("buffered", brief + " " + text));
            case WARNING -> List.of(brief);
            case ENTRIES, BAR, VERSION, TEXT, DOTS, DELIVERED, OPERATION ->
                List.of(joined(" ", brief, text));
          };
      return lines.stream().filter(line -> !line.isBlank()).toList();
    }

    private static String joined(String separator, String one, String other) {
      return one.isEmpty() || other.isEmpty() ? one + other : one + separator + other;
    }
  }

  /// A figure, such as an entry's "3−1", a dot or a vector.
  ///
  /// @param label the name of an entry; otherwise empty
  /// @param colour the index of a node colour, [#EMPTY], [#NEUTRAL] or [#REPLY]
  /// @param updates the number of updates in an entry, which is its share of a stacked bar
  /// @param replica the owner of an entry; otherwise null
  public record Cell(
      String label,
      String figure,
      int colour,
      double updates,
      @Nullable ActorId replica,
      Set<Mark> marks) {
    /// The colour of an entry without updates.
    public static final int EMPTY = -1;

    /// The colour of a figure that belongs to no particular node.
    public static final int NEUTRAL = AuthorColours.NONE;

    /// The colour of the reply to a quorum request.
    public static final int REPLY = -3;

    public Cell(String label, String figure, int colour, double updates) {
      this(label, figure, colour, updates, null, Set.of());
    }

    public static Cell of(String figure, int colour) {
      return new Cell("", figure, colour, 1);
    }

    public Cell with(Set<Mark> others) {
      return new Cell(label, figure, colour, updates, replica, others);
    }

    public Cell labelled(String other) {
      return new Cell(other, figure, colour, updates, replica, marks);
    }

    public Cell coloured(int other) {
      return new Cell(label, figure, other, updates, replica, marks);
    }

    public boolean is(Mark mark) {
      return marks.contains(mark);
    }

    public boolean isEmpty() {
      return colour == EMPTY || (replica != null && updates == 0);
    }

    public String text() {
      return label.isEmpty() ? figure : label + ":" + figure;
    }
  }

  /// Describes a state. If its node has a buffer, that takes the place of the entries.
  public static Description of(
      ReplicaState state, @Nullable DeliveryBuffer buffer, Replicas replicas) {
    var describer = new Describer(replicas, false);
    return new Description(
        value(state, NodeNames::number),
        buffer == null ? describer.state(state) : describer.buffer(buffer));
  }

  /// Describes a node's state and buffer, with notes on what it has discarded or is waiting for.
  /// Entries have the same columns on every node, and are left out in a large cluster. A node that
  /// broadcasts operations merges no entries, and so shows none.
  public static Description of(NodeSnapshot node, Replicas replicas) {
    return node.isDown()
        ? EMPTY
        : new Description(value(node, NodeNames::number), new Describer(replicas, true).node(node));
  }

  /// Describes a node without its neighbours: it has only its own entries, and no notes. A node of
  /// a trace has only a value.
  public static Description alone(NodeSnapshot node, Replicas replicas) {
    if (node.isDown() || node.isTraced()) {
      return new Description(value(node, NodeNames::number), List.of());
    }
    var buffer = replicas.broadcasts().map(all -> all.buffer(node));
    return of(node.state(), buffer.orElse(null), replicas);
  }

  /// Returns the rows of a state that a node had, in the columns that nodes have now.
  public static List<Row> aligned(ReplicaState state, Replicas replicas) {
    return new Describer(replicas, true).state(state);
  }

  public static Description of(Message message, Replicas replicas) {
    return new MessageDescriber(replicas).message(message);
  }

  /// Returns a counter's value in the given format, or the items of a cart.
  public static String value(ReplicaState state, Function<BigInteger, String> format) {
    return switch (state) {
      case CounterState counter -> format.apply(counter.value());
      case CartState cart -> CartNames.items(cart.items());
    };
  }

  /// Returns the value that a node shows, or "?" if an external node has not told it. It is empty
  /// if the node is down.
  public static String value(NodeSnapshot node, Function<BigInteger, String> format) {
    if (node.isDown()) {
      return "";
    }
    return switch (node.state()) {
      case CounterState _ -> node.hasKnownValue() ? format.apply(node.shownValue()) : "?";
      case CartState cart -> value(cart, format);
    };
  }

  /// Returns the rows of any one node as if it were running. They tell a layout or a legend what
  /// kinds of rows to expect.
  public static Description sample(ClusterSnapshot snapshot) {
    return snapshot.nodes().values().stream()
        .findFirst()
        .map(node -> new Description("", new Describer(Replicas.of(snapshot), true).node(node)))
        .orElse(EMPTY);
  }

  public List<Row> rows(Kind kind) {
    return rows.stream().filter(row -> row.kind() == kind).toList();
  }

  public boolean has(Kind kind) {
    return !rows(kind).isEmpty();
  }

  /// Returns short lines of plain text that tell the whole state without colour.
  public List<String> lines() {
    var lines = new ArrayList<String>();
    if (!value.isEmpty()
        && rows.stream().noneMatch(it -> CONTENTS.contains(it.kind()) && !it.lines().isEmpty())) {
      lines.add(value);
    }
    rows.forEach(row -> lines.addAll(row.lines()));
    return List.copyOf(lines);
  }
}
