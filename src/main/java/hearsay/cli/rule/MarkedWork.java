package hearsay.cli.rule;

import hearsay.base.text.Detail;
import hearsay.base.text.Printable;
import hearsay.engine.rule.RuleFault;
import hearsay.verify.rule.check.CheckOutcome;
import hearsay.verify.rule.check.RuleCheck;
import java.util.Optional;
import java.util.function.DoubleConsumer;

/// What gets a row in the [MarkTable].
interface MarkedWork {
  /// Returns the name in reports, which is a file's path as it was given.
  String name();

  NamedRule.Checked check(RuleCheck check, DoubleConsumer progress) throws InterruptedException;

  /// The files of a student who handed in no rule.
  record WithoutRule(String name, RuleFault.Kind kind, String reason) implements MarkedWork {
    @Override
    public NamedRule.Checked check(RuleCheck check, DoubleConsumer progress) {
      var fault = new RuleFault(kind, Detail.literal(Printable.line(reason)), 0);
      return new NamedRule.Checked(
          new CheckOutcome.NotLoaded(fault), Optional.empty(), Optional.empty());
    }
  }
}
