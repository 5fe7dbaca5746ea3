package hearsay.ui.graph.flight;

import hearsay.base.text.ShortNames;
import hearsay.engine.crdt.Tally;
import hearsay.journal.description.Description.Cell;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.NodeNames;
import hearsay.journal.landing.Landing;
import hearsay.journal.landing.Landing.Outcome;
import hearsay.journal.landing.LandingWords;
import hearsay.journal.landing.SlotComparison;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.model.presentation.Concealed;
import java.util.List;
import java.util.Set;

/// What is drawn of a [Landing], in any layout.
///
/// @param title what stands above the content, such as "PUSH" or "write"; may be empty
/// @param content one cell for each of the `comparisons`, if there are any
/// @param words what came of a message without comparisons; empty until it has ended
/// @param replaced the updates that fall out of the receiver's card, such as "+1", in their
///   author's colour; its figure may be empty
/// @param stacked how many messages it stands for; 0 if a stack on its link stands for it
public record Token(
    Landing landing,
    String title,
    MessageContent content,
    List<SlotComparison> comparisons,
    String words,
    Cell replaced,
    int stacked,
    ShortNames names) {
  /// The most entries that a badge lists between small cards, where links are short.
  private static final int MAX_SMALL_CELLS = 3;

  /// Returns how a landing looks between cards of one size.
  ///
  /// @param isNamed whether the message shows its type, as on the *Inside* stage
  public static Token of(
      Landing landing,
      Replicas replicas,
      CardSize size,
      boolean isNamed,
      Set<Concealed> concealed) {
    var names = replicas.shortNames();
    if (concealed.contains(Concealed.STATE)) {
      var words = landing.outcome() == Outcome.LOST ? LandingWords.of(landing) : "";
      return new Token(
          landing, "", MessageContent.NONE, List.of(), words, Cell.of("", Cell.NEUTRAL), 1, names);
    }
    var message = landing.message();
    var isQuorum = message.kind().isQuorum();
    var all = SlotComparison.of(landing, replicas);
    var isCompared =
        all.size() <= Replicas.MAX_ROW_ENTRIES && (!isQuorum || landing.outcome() == Outcome.TAKEN);
    var comparisons = isCompared ? all : List.<SlotComparison>of();
    var maxCells = size == CardSize.FULL ? Replicas.MAX_ROW_ENTRIES : MAX_SMALL_CELLS;
    var content = MessageContent.of(message, replicas, maxCells);
    if (!isQuorum) {
      content = content.coloured(replicas.colour(landing.flight(), landing.held()));
    }
    var title = isNamed || content.cells().isEmpty() ? MessageContent.name(message.kind()) : "";
    if (!comparisons.isEmpty()) {
      title = isQuorum && !isNamed ? text(content.cells().getFirst()) : title;
      content =
          new MessageContent(
              comparisons.stream()
                  .map(it -> MessageContent.shortened(it.offered(), names))
                  .toList(),
              MessageContent.Form.GRID);
    }
    var hasWords = comparisons.isEmpty() && (!isQuorum || landing.outcome() == Outcome.TAKEN);
    var isReplacing =
        !landing.replaced().equals(Tally.ZERO) && !concealed.contains(Concealed.CONCLUSIONS);
    return new Token(
        landing,
        title,
        content,
        comparisons,
        hasWords || landing.outcome() == Outcome.LOST ? LandingWords.of(landing) : "",
        isReplacing
            ? Cell.of(
                NodeNames.signed(landing.replaced()),
                replicas.replacedColour(landing.flight(), landing.held()))
            : Cell.of("", Cell.NEUTRAL),
        1,
        names);
  }

  private static String text(Cell cell) {
    return (cell.label() + " " + cell.figure()).strip();
  }

  /// Returns this token under the name by which it has waited for the user.
  public Token waitedAs(String name) {
    var both = (name + " " + title).strip();
    return new Token(landing, both, content, comparisons, words, replaced, stacked, names);
  }

  Token standingFor(int messages) {
    return new Token(landing, title, content, comparisons, words, replaced, messages, names);
  }

  String sender() {
    return landing.link().from();
  }

  String receiver() {
    return landing.link().to();
  }
}
