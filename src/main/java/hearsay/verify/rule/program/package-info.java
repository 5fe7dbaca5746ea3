/// A user's rule, run as a child process that speaks the rule protocol of `docs/rule-protocol.md`.
/// A [RuleSource] says what to start, and a [RuleProgram] calls it. The runner for Python files is
/// the resource `runner.py`.
package hearsay.verify.rule.program;
