/// What the message bar says on the *Inside* stage: one exchange of messages, a crash or a restart.
package hearsay.ui.model.narration.inside;
