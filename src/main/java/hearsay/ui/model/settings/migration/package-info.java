/// Reads the settings and presets of earlier releases, which have no version number: old names of
/// levels, settings that have moved, and a student's progress from before the `work` folder.
package hearsay.ui.model.settings.migration;
