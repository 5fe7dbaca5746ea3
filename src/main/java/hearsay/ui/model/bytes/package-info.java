/// The bytes and fields of a recorded message, for the inspector and the *Inside* stage.
package hearsay.ui.model.bytes;
