/// The check of a user's rule: [RuleCheck] runs the story search on a program and returns a
/// [CheckOutcome]. [RuleTemplate] writes a first rule file.
package hearsay.verify.rule.check;
