package hearsay.ui.model.narration.claim;

import hearsay.base.text.Texts;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.NodeNames;
import java.util.Locale;

/// Describes the status of a read or a quorum write.
public final class RequestSentences {
  private static final Texts REQUESTS = Texts.of(RequestSentences.class, "requests");

  private RequestSentences() {}

  /// A full sentence that names the node.
  public static String sentence(ClientRequest request) {
    return text(key(request), request);
  }

  /// A headline for a request that has not been confirmed.
  static String headline(ClientRequest request) {
    return text("headline." + key(request), request);
  }

  static String countedAnyway(ClientRequest request) {
    return text("write.counted", request);
  }

  private static String text(String key, ClientRequest request) {
    var amount = request.call().tally();
    return REQUESTS.get(
        key,
        request.node(),
        request.isRead()
            ? request.value().map(NodeNames::number).orElse("")
            : NodeNames.signed(amount),
        request.answers(),
        request.required());
  }

  private static String key(ClientRequest request) {
    return (request.isRead() ? "read." : "write.")
        + request.status().name().toLowerCase(Locale.ROOT);
  }
}
