package hearsay.journal.text;

import hearsay.base.text.Texts;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.NodeNames;

/// Localized descriptions of reads, quorum writes and consistency levels.
public final class RequestText {
  private static final Texts REQUESTS = Texts.of(RequestText.class, "requests");

  private RequestText() {}

  public static String of(ClientRequest request) {

    return text("", request);
  }

  /// A few words, for places that already identify the node.
  public static String label(ClientRequest request) {
    return text("label.", request);
  }

  private static String text(String prefix, ClientRequest request) {
    return REQUESTS.get(
        EventText.key(prefix + (request.isRead() ? "read." : "write."), request.status()),
        request.node(),
        request.isRead()
            ? request.value().map(NodeNames::number).orElse("")
            : NodeNames.signed(request.call().tally()),
        request.answers(),
        request.required());
  }

  public static String of(Consistency consistency) {
    return REQUESTS.get("consistency", level(consistency.write()), level(consistency.read()));
  }

  private static String level(ConsistencyLevel level) {
    var name = level.toString();
    return Character.isDigit(name.charAt(0)) ? name : REQUESTS.get("level." + name);
  }
}
