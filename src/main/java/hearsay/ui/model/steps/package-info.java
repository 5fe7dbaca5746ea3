/// The list of steps with *Back* and *Next*, stories, and the switch for manual mode.
package hearsay.ui.model.steps;
