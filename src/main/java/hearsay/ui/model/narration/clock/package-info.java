/// Narrates the events of the space–time diagram while it shows clocks or empty boxes.
package hearsay.ui.model.narration.clock;
