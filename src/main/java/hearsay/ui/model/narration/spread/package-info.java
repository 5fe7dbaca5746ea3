/// Says how the latest updates have spread, and what that cost.
package hearsay.ui.model.narration.spread;
