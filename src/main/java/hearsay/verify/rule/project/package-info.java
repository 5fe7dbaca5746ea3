/// Finds the files that a rule uses, by reading their text. No file is run, because a test or a
/// script may do anything when it is loaded.
package hearsay.verify.rule.project;
