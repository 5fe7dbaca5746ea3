package hearsay.ui.graph.model;

import hearsay.base.text.ShortNames;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Tally;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.graph.style.AddressText;
import hearsay.ui.model.presentation.Concealed;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The immutable content of a node card.
///
/// @param title the display name
/// @param colour the index of the node's colour; negative if it has none
/// @param shortNames what stands for a name that does not fit
/// @param value the number, or the items of a cart; empty if the node is down
/// @param version for example "v5"; empty if it plays no part, or if the state is unknown or lost
/// @param isStateKnown false for a node of a trace, and for an external one that has sent no state
/// @param port the TCP port on which the node listens; 0 if it is down or external
/// @param isAuthor whether a band stands for this node's updates
/// @param behindText for example "lacks 2 updates"; empty unless the node is behind
/// @param heardRound when the node heard the latest update; empty until the gossip is over
/// @param unconfirmed the updates in the node's state that are on fewer than W replicas
/// @param line the latest request, event or rejection, or the time until the next round
/// @param timeLeft the fraction of its timeout that a waiting request has left; otherwise 0
/// @param recoveryText what a crashed node will recover, or why an external node counts as gone;
///   else empty
/// @param spokenSide the brief name of its side; empty if there is no partition
/// @param isErased whether the node is down and has lost its disk; an opened card says that below
/// @param hasQuorums whether reads or writes wait for other nodes
/// @param armed the queued update, if any
/// @param lost the node's lost updates, without those that were never confirmed
/// @param tie what a writer of a tied version says, such as "+1 → v1"; else empty
/// @param isReadOnly whether no step can be taken, which disables the buttons
public record CardModel(
    String name,
    String title,
    int colour,
    ShortNames shortNames,
    String value,
    String version,
    boolean isStateKnown,
    int port,
    CardContent content,
    Fill fill,
    boolean isAuthor,
    String behindText,
    GossipRole role,
    OptionalInt heardRound,
    Tally unconfirmed,
    String line,
    LineKind lineKind,
    double timeLeft,
    String recoveryText,
    String spokenSide,
    NodeSnapshot.Lifecycle lifecycle,
    boolean isErased,
    boolean isPaused,
    boolean hasQuorums,
    @Nullable Operation armed,
    Tally lost,
    String tie,
    boolean isSelected,
    boolean isReadOnly,
    CardHighlight highlight) {
  private static final Texts TEXTS = Texts.of(CardModel.class);
  private static final Texts CART = Texts.of(CardModel.class, "cart");

  private static final Texts ROUNDS = Texts.of(CardModel.class, "rounds");
  private static final Texts STATE = Texts.of(CardModel.class, "state");

  /// The content of the status line at the bottom of a card.
  public enum LineKind {
    /// An update or a merge. The highlighted entries show it, so the text is only spoken.
    CHANGE,
    EVENT,
    /// The time until the next round, or that the node has no peers for one.
    ROUND,
    REFUSAL,
    WAITING,
    CONFIRMED,
    /// A request that failed, has an unknown outcome, or returned a stale or an older value.
    WARNING,
    /// A request that ended a while ago.
    EARLIER;

    public boolean isRequest() {
      return this == WAITING || this == CONFIRMED || this == WARNING;
    }
  }

  /// Returns a copy without the anti-entropy countdown, so that a change of the countdown alone
  /// does not trigger a layout pass.
  public CardModel withoutRounds() {
    return lineKind == LineKind.ROUND ? copy(CardLine.NONE, Set.of(), false) : this;
  }

  /// Returns the upper part of an opened card, which shows the node's memory. The lower part tells
  /// of rounds, and of what a restart will recover.
  public CardModel opened() {
    boolean hasLine = !isDown() && lineKind != LineKind.ROUND;
    return copy(hasLine ? new CardLine(line, lineKind) : CardLine.NONE, Set.of(), true);
  }

  /// Returns this card without what is concealed. During a question, it still shows that its node
  /// is behind, but not by how many updates.
  public CardModel without(Set<Concealed> concealed) {
    return concealed.isEmpty() ? this : copy(new CardLine(line, lineKind), concealed, false);
  }

  private CardModel copy(CardLine newLine, Set<Concealed> concealed, boolean isOpened) {
    boolean hasConclusions = !concealed.contains(Concealed.CONCLUSIONS);
    boolean showsTie = hasConclusions && !concealed.contains(Concealed.STATUS);
    boolean hidesRecovery =
        hasConclusions
            ? lifecycle == NodeSnapshot.Lifecycle.CRASHED && concealed.contains(Concealed.FUTURE)
            : isDown();
    var shownContent = hasConclusions ? content : content.withoutConclusions();
    return new CardModel(
        name,
        title,
        colour,
        shortNames,
        value,
        version,
        isStateKnown,
        port,
        isOpened ? shownContent.inMemory() : shownContent,
        hasConclusions || !fill.tellsLoss() ? fill : Fill.BLANK,
        isAuthor,
        hasConclusions || !isBehind() ? behindText : STATE.get("behind"),
        role,
        heardRound,
        unconfirmed,
        newLine.text(),
        newLine.kind(),
        timeLeft,
        hidesRecovery || (isOpened && isDown()) ? "" : recoveryText,
        spokenSide,
        lifecycle,
        isErased && !isOpened,
        isPaused,
        hasQuorums,
        armed,
        hasConclusions ? lost : Tally.ZERO,
        showsTie ? tie : "",
        isSelected,
        isReadOnly,
        highlight);
  }

  public boolean isDown() {
    return lifecycle == NodeSnapshot.Lifecycle.CRASHED
        || lifecycle == NodeSnapshot.Lifecycle.FAILED;
  }

  /// The text in place of the state of a node that is down; else empty.
  public String emptiedText() {
    return isDown() ? STATE.get(isErased ? "erased" : "emptied") : "";
  }

  boolean isCollapsed() {
    return name.equals(CollapsedNodes.NAME);
  }

  public boolean isExternal() {
    return lifecycle == NodeSnapshot.Lifecycle.FOREIGN;
  }

  /// Whether this is an external node that no longer responds.
  public boolean isGone() {
    return isExternal() && !recoveryText.isEmpty();
  }

  /// A one-word status such as "crashed"; empty for a running node.
  public String statusText() {
    return switch (lifecycle) {
      case RUNNING, TRACED -> "";
      case CRASHED -> TEXTS.get("crashed");
      case FAILED -> TEXTS.get("failed");
      case FOREIGN ->
          isGone()
              ? TEXTS.get("gone")
              : title.equals(name) ? TEXTS.get("foreign") : AddressText.withoutLoopback(name);
    };
  }

  /// The badge text for a queued update; empty if there is none.
  public String armedText() {
    return armed == null ? "" : TEXTS.get("armed", CartNames.operation(armed));
  }

  public boolean hasLost() {
    return !lost.equals(Tally.ZERO);
  }

  /// The badge text for lost updates, such as "+2 −1 lost"; empty if there are none.
  public String lostText() {
    if (!hasLost()) {
      return "";
    }
    return content.cart() == null
        ? TEXTS.get("lost", NodeNames.signed(lost))
        : CART.get("lost", lost.increments());
  }

  /// The badge text for a wrong value, lost updates, a tie or wrong items; empty if there are none.
  public String harmText() {
    var cart = content.cart();
    return Stream.of(content.correction(), tie, lostText(), cart == null ? "" : cart.anomalies())
        .filter(text -> !text.isEmpty())
        .findFirst()
        .orElse("");
  }

  public boolean isBehind() {
    return !behindText.isEmpty();
  }

  /// Whether the node is up to date and passes its updates on in rounds.
  public boolean isSpreading() {
    return role == GossipRole.SPREADING && !isBehind();
  }

  /// What gossip writes on the card's edge: the round in which it heard, or else its role.
  public String gossipText() {
    return heardRound.isEmpty() ? role.text() : ROUNDS.get("heard.short", heardRound.getAsInt());
  }

  public boolean hasUnconfirmed() {
    return !unconfirmed.equals(Tally.ZERO);
  }

  /// The badge text for unconfirmed updates, such as "+2 unconfirmed"; empty if there are none.
  public String unconfirmedText() {
    return hasUnconfirmed() ? STATE.get("unconfirmed", NodeNames.signed(unconfirmed)) : "";
  }

  /// The most urgent notice for the top edge of a card of this size; empty if there is none.
  public String badgeText(CardSize size) {
    if (isErased && size != CardSize.FULL) {
      return emptiedText(); // its face has no room for that
    } else if (size == CardSize.TINY) {
      return armed == null ? content.bufferedText() : CartNames.operation(armed);
    }
    var urgent = armed == null ? harmText() : armedText();
    // Small cards stand so close that a lasting badge would hit the request of the card above.
    if (!urgent.isEmpty() || size != CardSize.FULL) {
      return urgent;
    }
    return hasUnconfirmed() ? unconfirmedText() : behindText;
  }

  /// The value as a tiny card shows it.
  public String shortValue() {
    var cart = content.cart();
    return cart == null || isDown() ? value : cart.initials();
  }

  private String spokenValue() {
    if (isDown()) {
      return "";
    } else if (!version.isEmpty()) {
      return TEXTS.get("spoken", value, version.substring(1));
    } else if (isStateKnown) {
      return content.cart() == null ? TEXTS.get("spoken.value", value) : CART.get("spoken", value);
    }
    return lifecycle == NodeSnapshot.Lifecycle.TRACED ? value : "";
  }

  public String accessibleText() {
    if (isCollapsed()) {
      return TEXTS.get("spoken.crowd", value, line);
    }
    var text =
        Stream.of(
                spokenValue(),
                behindText,
                role.text(),
                heardRound.isEmpty() ? "" : ROUNDS.get("heard", heardRound.getAsInt()),
                content.spoken(),
                accessibleState(),
                emptiedText(),
                spokenSide.isEmpty() ? "" : TEXTS.get("spoken.side", spokenSide),
                armedText(),
                tie.isEmpty() ? lostText() : tie,
                unconfirmedText(),
                highlight.text(),
                line.equals(statusText()) ? "" : line)
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(", "));
    return NodeNames.printable(title) + ": " + text;
  }

  private String accessibleState() {
    return switch (lifecycle) {
      case TRACED -> "";
      case RUNNING -> isPaused ? TEXTS.get("spoken.paused") : "";
      case CRASHED ->
          recoveryText.isEmpty() ? statusText() : TEXTS.get("spoken.crashed", recoveryText);
      case FAILED ->
          recoveryText.isEmpty() ? statusText() : TEXTS.get("spoken.failed", recoveryText);
      case FOREIGN -> isGone() ? TEXTS.get("spoken.gone") : TEXTS.get("spoken.foreign");
    };
  }
}
