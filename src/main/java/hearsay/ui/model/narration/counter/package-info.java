/// Narrates the counters that merge their states.
package hearsay.ui.model.narration.counter;
