/// Manual delivery in the window: its switch, the steps so far, undoing them, and stories.
package hearsay.ui.model.steps;
