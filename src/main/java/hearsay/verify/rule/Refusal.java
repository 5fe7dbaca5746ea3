package hearsay.verify.rule;

import hearsay.base.text.Texts;
import hearsay.story.StoryException;
import java.util.List;
import java.util.Optional;

/// Why a step cannot be played. It is cheaper than an exception, because a search meets many.
///
/// @param details the arguments of the text that follow the step's position and the step
record Refusal(Texts texts, String key, List<Object> details) {
  private static final Texts TEXTS = Texts.of(Refusal.class);
  private static final Texts STORY_TEXTS = Texts.of(StoryException.class);

  static Optional<Refusal> of(String key, Object... details) {
    return Optional.of(new Refusal(TEXTS, key, List.of(details)));
  }

  /// Refuses an update for another data type, as [hearsay.story.Story#check] does.
  static Optional<Refusal> ofType(Meaning meaning) {
    var key = meaning.isCart() ? "step.cart" : "step.counter";
    return Optional.of(new Refusal(STORY_TEXTS, key, List.of()));
  }

  StoryException at(int position, String step) {
    var shown = details.stream().map(it -> it instanceof Value value ? value.text() : "" + it);
    return StoryException.atStep(texts, key, position, step, shown.toArray());
  }
}
