package hearsay.verify.rule;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.Update;
import hearsay.engine.rule.RuleFault;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class FailedCallSearchTest {
  /// A rule with one state, whose sixth update on a node fails. Only a random story gets that far.
  private static final class FailsLate implements Subject<Integer> {
    private static final RuleFault FAULT =
        new RuleFault(RuleFault.Kind.EXCEPTION, Detail.literal("sixth"), 0, false);

    private final boolean isFatal;
    private boolean isDead;

    FailsLate(boolean isFatal) {
      this.isFatal = isFatal;
    }

    @Override
    public Optional<Call.Failure<Integer>> prepare(Stream<Call<Integer>> calls) {
      var failure =
          calls
              .filter(
                  call ->
                      isDead
                          || (call instanceof Call.Apply<Integer> it && it.update().number() == 6))
              .findFirst()
              .map(call -> new Call.Failure<>(call, FAULT));
      isDead |= isFatal && failure.isPresent();
      return failure;
    }

    @Override
    public boolean isAnswering() {
      return !isDead;
    }

    @Override
    public Meaning meaning() {
      return Meaning.COUNTER;
    }

    @Override
    public String text(Integer state) {
      return state.toString();
    }

    @Override
    public Integer empty() {
      return 0;
    }

    @Override
    public Integer apply(Integer state, Update update) {
      return state;
    }

    @Override
    public Integer merge(Integer own, Integer other) {
      return own;
    }

    @Override
    public Value value(Integer state) {
      return new Value.Total(BigInteger.ZERO);
    }
  }

  private static List<Step> failingStory(boolean isFatal) {
    var found = StorySearch.run(new FailsLate(isFatal), Property.LAWS).finding().orElseThrow();
    assertThat(((FailedCall) found).isShortest()).isFalse();
    return found.story().steps();
  }

  @Test
  void randomStoryWithAFailedCallIsShortened() {
    assertThat(failingStory(false)).hasSize(6);
  }

  @Test
  void storyThatEndsTheProcessKeepsTheStepsThatLeadToTheFailure() {
    var steps = failingStory(true);

    assertThat(steps)
        .filteredOn(step -> step instanceof Step.Apply && step.node() == steps.getLast().node())
        .hasSize(6);
  }
}
