/// The merge of the sides of a healed partition, as a table. Start with [MergeHistory].
package hearsay.journal.merge;
