/// The runner for a rule in plain Java. This code runs only in a child JVM, where [JavaRunner]
/// compiles the rule and speaks the rule protocol for it.
package hearsay.verify.rule.program.jvm;
