/// Saving, opening, exporting and restoring recordings.
package hearsay.ui.model.recording;
