package hearsay.verify.rule;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.Update;
import hearsay.engine.rule.RuleFault;
import java.math.BigInteger;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class FailedCallSearchTest {
  /// A rule with one state, whose sixth update on a node fails. Only a random story gets that far.
  private static final class FailsLate implements Subject<Integer> {
    private static final RuleFault FAULT =
        new RuleFault(RuleFault.Kind.EXCEPTION, Detail.literal("sixth"), 0);

    private final boolean isFatal;
    private boolean isDead;

    FailsLate(boolean isFatal) {
      this.isFatal = isFatal;
    }

    private Integer call(boolean fails) {
      isDead |= isFatal && fails;
      if (isDead || fails) {
        throw FAULT;
      }
      return 0;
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
      return call(update.number() == 6);
    }

    @Override
    public Integer merge(Integer own, Integer other) {
      return call(false);
    }

    @Override
    public Value value(Integer state) {
      return new Value.Total(BigInteger.ZERO);
    }
  }

  private static List<ModelStep> failingStory(boolean isFatal) {
    var found =
        StorySearch.run(new FailsLate(isFatal), Property.LAWS, _ -> {}).finding().orElseThrow();
    assertThat(found).isInstanceOf(FailedCall.class);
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
        .filteredOn(
            step -> step instanceof ModelStep.Apply && step.node() == steps.getLast().node())
        .hasSizeGreaterThanOrEqualTo(6);
  }
}
