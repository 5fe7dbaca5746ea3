package hearsay.ui.graph.model;

import hearsay.base.text.Texts;
import hearsay.journal.description.NumberText;
import hearsay.journal.event.ClientRequest;
import hearsay.ui.graph.model.CardModel.LineKind;
import hearsay.ui.model.narration.Badge;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/// The status line at the bottom of a card.
record CardLine(String text, LineKind kind) {
  static final CardLine NONE = new CardLine("", LineKind.EVENT);

  private static final Texts REQUESTS = Texts.of(CardLine.class, "requests");

  /// Describes the progress or outcome of a read or a quorum write.
  static CardLine of(Badge badge) {
    var request = badge.request();
    var line =
        badge.isNewThenOld() && request.status() == ClientRequest.Status.CONFIRMED
            ? new CardLine(REQUESTS.get("read.older", value(request)), LineKind.WARNING)
            : of(request);
    if (!badge.isFaded()) {
      return line;
    }
    var isConfirmedWrite = !request.isRead() && line.kind() == LineKind.CONFIRMED;
    return new CardLine(
        isConfirmedWrite ? REQUESTS.get("write.earlier") : REQUESTS.get("earlier", line.text()),
        LineKind.EARLIER);
  }

  /// Marks a replica whose answer a read has counted, for as long as the read is prominent.
  static Optional<CardLine> ofAnswer(String node, Collection<Badge> badges) {
    return badges.stream()
        .filter(it -> !it.isFaded() && it.answeredBy().contains(node))
        .map(Badge::request)
        .max(Comparator.comparingLong(ClientRequest::id))
        .map(it -> new CardLine(REQUESTS.get("read.answered", it.node()), LineKind.CONFIRMED));
  }

  private static String value(ClientRequest request) {
    return request.value().map(NumberText::of).orElse("");
  }

  private static CardLine of(ClientRequest request) {
    var isRead = request.isRead();
    var value = value(request);
    var required = request.required();
    var answers = Math.min(request.answers(), required);
    return switch (request.status()) {
      case WAITING ->
          new CardLine(
              REQUESTS.get(isRead ? "read.waiting" : "write.waiting", answers, required),
              LineKind.WAITING);
      case CONFIRMED ->
          new CardLine(
              isRead
                  ? REQUESTS.get("read.confirmed", value)
                  : REQUESTS.get("write.confirmed", answers, required),
              LineKind.CONFIRMED);
      case STALE -> new CardLine(REQUESTS.get("read.stale", value), LineKind.WARNING);
      case UNKNOWN -> new CardLine(REQUESTS.get("write.unknown"), LineKind.WARNING);
      case FAILED ->
          new CardLine(REQUESTS.get(isRead ? "read.failed" : "write.failed"), LineKind.WARNING);
    };
  }
}
