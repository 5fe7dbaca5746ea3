package hearsay.engine.protocol;

import hearsay.engine.crdt.Histories;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.StampedOperation;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/// Generated operations of the operation-based counter.
final class OperationSamples {
  private OperationSamples() {}

  static StampedOperation any(Random random) {
    var author = Histories.actor(random);
    var vector = PnCounter.empty().plus(author, 1 + random.nextInt(200), 0);
    for (int left = random.nextInt(4); left > 0; left--) {
      vector = vector.plus(Histories.actor(random), 1 + random.nextInt(200), 0);
    }
    return new StampedOperation(author, random.nextInt() | 1, vector);
  }

  static List<StampedOperation> some(Random random) {
    return Stream.generate(() -> any(random)).limit(random.nextInt(4)).toList();
  }
}
