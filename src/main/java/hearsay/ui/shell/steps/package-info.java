/// The strip with the steps of a manual run or a story.
package hearsay.ui.shell.steps;
