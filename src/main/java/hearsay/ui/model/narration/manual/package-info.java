/// Narrates the user's steps in manual mode.
package hearsay.ui.model.narration.manual;
