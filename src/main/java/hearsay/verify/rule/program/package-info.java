/// A user's rule, run as a child process that speaks the rule protocol of `docs/rule-protocol.md`.
/// A [RuleSource] says what to start, and a [RuleProgram] calls it. The runner for Python files is
/// in the resource folder `python`, and the one for Java files in the package `jvm`.
package hearsay.verify.rule.program;
