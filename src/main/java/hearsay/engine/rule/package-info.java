/// Merge rules, each of which is four pure functions. Read [MergeRule] first, then the three rules
/// for carts: [LastWriterWins], [Siblings] and [OrSet]. The codecs only turn states into text.
package hearsay.engine.rule;
