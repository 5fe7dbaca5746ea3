package hearsay.story;

/// A valid line that may not do what its author meant. It is for the author, and never for a class.
///
/// @param line counted from 1, or 0 if the text has only one
/// @param message in the user's language; it names the line, but not the file
public record StoryWarning(int line, String message) {}
