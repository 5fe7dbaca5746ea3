package hearsay.engine.crdt;

import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;

/// The textbook stories about delivery order.
public final class DeliveryStories {
  private DeliveryStories() {}

  /// Returns each story under each order, with n3's value and its buffer in brackets.
  public static Stream<Arguments> all() {
    return Stream.of(
            row("n1+1>m1 m1>n3 m1>n3", "2 []", "1 []", "1 []"),
            row("n1+1>m1 n1-1>m2 m2>n3", "-1 []", "0 [m2]", "0 [m2]"),
            row("n1+1>m1 m1>n2 n2-1>m2 m2>n3", "-1 []", "-1 []", "0 [m2]"),
            row("n1+10>m1 m1>n2 n2-1>m2 m2>n3 m1>n3", "9 []", "9 []", "9 []"),
            row("n1+1>m1 m1>n2 n1-1>m2 n2-1>m3 m3>n3 m2>n3 m1>n3", "-1 []", "-1 []", "-1 []"))
        .flatMap(cells -> cells);
  }

  private static Stream<Arguments> row(String story, String arrival, String fifo, String causal) {
    return Stream.of(
        Arguments.of(story, DeliveryOrder.ARRIVAL, arrival),
        Arguments.of(story, DeliveryOrder.FIFO, fifo),
        Arguments.of(story, DeliveryOrder.CAUSAL, causal));
  }
}
