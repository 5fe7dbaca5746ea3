package hearsay.verify.rule;

import hearsay.story.Stories;
import hearsay.story.StoryException;
import java.util.ArrayList;
import java.util.Random;

/// Random stories for a counter, with named messages, duplicates and losses.
public final class RandomStories {
  private RandomStories() {}

  /// Returns a story of 2 to 5 nodes and up to 20 steps.
  public static ModelStory of(long seed) throws StoryException {
    var random = new Random(seed * 7_919);
    int nodes = 2 + random.nextInt(4);
    var senders = new ArrayList<Integer>();
    var words = new ArrayList<String>();
    for (int steps = 20 - random.nextInt(2) * random.nextInt(18); steps > 0; steps--) {
      int node = random.nextInt(nodes);
      int shift = 1 + random.nextInt(nodes - 1);
      int kind = random.nextInt(senders.isEmpty() ? 4 : 8);
      var name = "n" + (node + 1);
      if (kind == 0) {
        words.add(name + "+1");
      } else if (kind == 1) {
        words.add(name + ">n" + ((node + shift) % nodes + 1));
      } else if (kind < 4) {
        senders.add(node);
        words.add(name + (kind == 2 ? "-1" : "") + ">m" + senders.size());
      } else {
        int message = random.nextInt(senders.size());
        words.add("m" + (message + 1) + ">n" + ((senders.get(message) + shift) % nodes + 1));
      }
    }
    return Stories.model(String.join(" ", words));
  }
}
