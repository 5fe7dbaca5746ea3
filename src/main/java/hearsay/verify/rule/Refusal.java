package hearsay.verify.rule;

import hearsay.story.StoryException;
import java.util.List;
import java.util.Optional;

/// Why a step cannot be played. It is cheaper than an exception, because a search meets many.
///
/// @param details the arguments of the text that follow the step's position and the step
record Refusal(String key, List<Object> details) {
  static Optional<Refusal> of(String key, Object... details) {
    return Optional.of(new Refusal(key, List.of(details)));
  }

  StoryException at(int position, String step) {
    var texts = details.stream().map(it -> it instanceof Value value ? value.text() : "" + it);
    return StoryException.atStep(key, position, step, texts.toArray());
  }
}
