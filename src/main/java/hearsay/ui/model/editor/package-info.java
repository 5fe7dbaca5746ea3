/// Editing the text of a story, and opening and saving its file.
package hearsay.ui.model.editor;
