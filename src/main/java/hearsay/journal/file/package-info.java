/// The recording file format. Start with [RecordingFile]; [StoredNames] lists the JSON names. Input
/// is untrusted, so reading is bounded and validated.
///
/// The fields of an event are the components of its record in `JournalEvent`. These values have a
/// form of their own:
///
/// - W and R are text, such as `"2"` or `"majority"`. A request's `amount` is 0 for a read, and
///   writes with W = 1 have no request events.
/// - A cart's operation is text such as `"+milk"`, also in the `amount` of `OperationClicked`.
/// - A cart's state starts with `rule`, and a custom counter's with `history`. The reader tells
///   them apart by this first field, and never interprets a payload.
/// - A `Detail` is either a string, which is never translated, or a key with arguments, such as
///   `["version.old","3","4"]`. Arguments may be nested, and an unknown key is an error.
/// - A `Split` has `names` only if a side has one. The list has an empty string for each other
///   side, as `sideNames` in the base snapshot has for their nodes.
/// - The base snapshot has `seats` only if its nodes are not simply one side, and `newcomers` only
///   if a node waits for its peer list. It lists a link's losses as `[detail, count]` pairs.
package hearsay.journal.file;
