/// The labels, colours and order in which all views show a PN-counter's entries. Start with
/// [Replicas].
package hearsay.ui.model.entry;
