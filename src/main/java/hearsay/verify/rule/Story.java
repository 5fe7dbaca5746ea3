package hearsay.verify.rule;

import java.util.List;
import java.util.stream.Collectors;

/// Steps on nodes that start empty. An update's time is its position in the story, from 1.
/// [StoryParser] reads the text that `toString` gives.
public record Story(List<Step> steps) {
  public Story {
    steps = List.copyOf(steps);
  }

  /// Returns the number of nodes, which are n1 up to the highest node that a step names.
  public int nodes() {
    return steps.stream().mapToInt(Story::highestNode).max().orElse(1);
  }

  private static int highestNode(Step step) {
    return switch (step) {
      case Step.Apply(int node, _) -> node;
      case Step.Merge(int from, int node) -> Math.max(from, node);
    };
  }

  @Override
  public String toString() {
    return steps.stream().map(Step::toString).collect(Collectors.joining(" "));
  }
}
