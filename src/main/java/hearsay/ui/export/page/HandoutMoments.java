package hearsay.ui.export.page;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/// The moments of a scene that the text of a [PageHandout] pictures.
///
/// @param presses the presses whose end is pictured, in order
/// @param omitted how many further moments would have a picture if there were no limit
record HandoutMoments(List<JsonNode> presses, int omitted) {
  /// The most pictures in the text of one scene, apart from those of its questions.
  static final int MAX_PICTURES = 12;

  /// The most cards in those pictures together, so that a huge cluster gets fewer pictures.
  private static final int MAX_CARDS = 600;

  /// A step, or a change of the stage, with the presses of words that follow it. A question is the
  /// last of them, because a later press may picture its answer.
  private record Beat(List<JsonNode> presses) {
    long fromMillis() {
      return presses.getFirst().path("from").asLong();
    }

    long millis() {
      return presses.getLast().path("time").asLong();
    }

    /// A diagram needs no picture of each message, because its later pictures show them all.
    boolean hasCards() {
      return !presses.getLast().path("stage").asString().equals("diagram");
    }

    /// Whether words let the messages of a pause go, and so speak of the moment before them too.
    boolean releases() {
      return isComment(presses.getFirst()) && presses.getFirst().path("hasSteps").asBoolean();
    }

    boolean isSpokenOf() {
      return presses.stream().anyMatch(it -> isComment(it) || (hasCards() && is(it, "step")));
    }
  }

  /// Chooses the moments that a scene's words speak of, or the notable ones if it has no words. The
  /// end and each question are always pictured. The start is not, because it shows only the initial
  /// values.
  ///
  /// @param presses those of the scene that the handout tells
  static HandoutMoments of(JsonNode page, JsonNode scene, List<JsonNode> presses) {
    var beats = scene.path("isBoardOnly").asBoolean() ? List.<Beat>of() : beats(scene, presses);
    boolean hasWords = hasWords(scene);
    var wanted = new ArrayList<JsonNode>();
    for (int index = 0; index < beats.size(); index++) {
      var beat = beats.get(index);
      if (index == beats.size() - 1
          || is(beat.presses.getLast(), "ask")
          || (hasWords
              ? index > 0 && (beat.isSpokenOf() || beats.get(index + 1).releases())
              : isNotable(page, scene, beat) || merges(scene, beats.get(index + 1)))) {
        wanted.add(beat.presses.getLast());
      }
    }
    int most = Math.clamp(MAX_CARDS / Math.max(1, scene.path("nodes").size()), 1, MAX_PICTURES);
    int count = Math.min(most, wanted.size());
    var kept =
        IntStream.rangeClosed(1, count)
            .mapToObj(it -> wanted.get(it * wanted.size() / count - 1))
            .toList();
    var pictured = wanted.stream().filter(it -> is(it, "ask") || kept.contains(it)).toList();
    return new HandoutMoments(pictured, wanted.size() - pictured.size());
  }

  static boolean is(JsonNode press, String kind) {
    return press.path("kind").asString("").equals(kind);
  }

  /// Whether the author has written a `say:`, an `ask:` or a `caption:` for a scene.
  static boolean hasWords(JsonNode scene) {
    return scene.path("presses").valueStream().anyMatch(it -> isComment(it) || is(it, "step"));
  }

  private static boolean isComment(JsonNode press) {
    return is(press, "say") || is(press, "ask");
  }

  /// Whether a press leads to a new moment. Words may come with steps that change nothing.
  static boolean advances(JsonNode scene, JsonNode press) {
    long from = press.path("from").asLong();
    long until = press.path("time").asLong();
    return press.path("hasSteps").asBoolean()
        && (!isComment(press)
            || (HandoutPicture.isPaused(scene, from - 1) && !HandoutPicture.isPaused(scene, until))
            || scene
                .path("nodes")
                .valueStream()
                .map(it -> it.path("states"))
                .anyMatch(it -> !Track.at(it, from).equals(Track.at(it, until))));
  }

  private static boolean isNotable(JsonNode page, JsonNode scene, Beat beat) {
    return (beat.hasCards() && HandoutPicture.isWaiting(page, scene, beat.millis()))
        || HandoutPicture.isPaused(scene, beat.millis())
        || (beat.hasCards() && HandoutPicture.hasRefusal(scene, beat.millis()))
        || !Track.at(scene.path("calls"), beat.millis()).isEmpty()
        || merges(scene, beat);
  }

  private static List<Beat> beats(JsonNode scene, List<JsonNode> presses) {
    var beats = new ArrayList<Beat>();
    int first = 0;
    for (int next = 1; next <= presses.size(); next++) {
      if (next == presses.size()
          || advances(scene, presses.get(next))
          || is(presses.get(next - 1), "ask")
          || (next > 1
              && !presses.get(next).path("stage").equals(presses.get(first).path("stage")))) {
        beats.add(new Beat(presses.subList(first, next)));
        first = next;
      }
    }
    return beats;
  }

  /// The page lingers where sides merge or a log is replayed. Both need the states before and
  /// after.
  private static boolean merges(JsonNode scene, Beat beat) {
    return Track.changes(scene.path("lingers"), beat.fromMillis(), beat.millis());
  }
}
