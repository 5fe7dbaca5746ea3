/// View models for a rule that the user wrote: loading its file, checking each saved version, and
/// playing a story on the window's cluster.
package hearsay.ui.model.rule;
