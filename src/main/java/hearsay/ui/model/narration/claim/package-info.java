/// What every narrator shares: claims, their topics and input, and wording for any rule.
package hearsay.ui.model.narration.claim;
