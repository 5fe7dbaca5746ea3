/// Merge rules, each of which is four pure functions. Start reading at [MergeRule].
package hearsay.engine.rule;
