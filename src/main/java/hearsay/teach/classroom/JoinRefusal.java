package hearsay.teach.classroom;

import hearsay.base.text.Texts;
import hearsay.engine.net.http.HttpStatusException;
import java.util.Locale;
import java.util.stream.Stream;

/// The reasons for which the teacher's server rejects a laptop.
///
/// Each constant's English message serves as an error code. It must not change, because other
/// Hearsay releases match its exact text. Students see a localised message for each error code.
enum JoinRefusal {
  CLOSED(409, "the class is closed: ask the teacher to let you in"),
  REMOVED(403, "the teacher has removed this laptop from the class"),
  ADDRESS_FULL(403, "# nodes of this laptop are in the class already"),
  FULL(503, "the class is full: all # seats are taken"),
  AWAY(410, "this laptop was away, and its seat went to another: join again"),
  MOVED(409, "this laptop has another address now: join again"),
  OTHER_CLASS(403, "this is the code of another class: look at the screen again");

  private static final Texts TEXTS = Texts.of(JoinRefusal.class);

  private final int status;
  private final String wireText;

  JoinRefusal(int status, String wireText) {
    this.status = status;
    this.wireText = wireText;
  }

  HttpStatusException toHttp() {
    return HttpStatusException.of(status, wireText);
  }

  HttpStatusException toHttp(int limit) {
    return HttpStatusException.of(status, withLimit(Integer.toString(limit)));
  }

  /// Translates the `error` field of a response. An unknown error is returned unchanged.
  static String describe(String error) {
    var limit = error.replaceAll("\\D", "");
    return Stream.of(values())
        .filter(reason -> reason.withLimit(limit).equals(error))
        .map(reason -> TEXTS.get("refused." + reason.name().toLowerCase(Locale.ROOT), limit))
        .findFirst()
        .orElse(error);
  }

  private String withLimit(String limit) {
    return wireText.replace("#", limit);
  }
}
