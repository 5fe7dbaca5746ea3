/// Access to users' files. [hearsay.base.file.TextFile] and [hearsay.base.file.TextLines] decode
/// text. [hearsay.base.file.AtomicFile] writes recordings, exports and settings atomically.
/// [hearsay.base.file.SubmissionFolder] lists what a class handed in. The write-ahead log does its
/// own I/O, but like all other code it renames and deletes through [hearsay.base.file.HeldFiles].
package hearsay.base.file;
