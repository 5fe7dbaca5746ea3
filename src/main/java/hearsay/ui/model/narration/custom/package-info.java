/// Narrates a user's own rule, and finds its defects.
package hearsay.ui.model.narration.custom;
