/// Narrates the operation-based counter.
package hearsay.ui.model.narration.operations;
