/// The write-ahead log, which lets acknowledged operations survive a crash. Calls block on the
/// disk. Start reading at [WriteAheadLog]; the byte layout is in `wal.format`.
///
/// A log directory contains a `lock` file and segments. A segment's name ends in `.new` until the
/// segment is durable, so the newest finished segment always holds the full state. A log may be
/// outdated if it was copied or restored from a backup, if its tail is damaged, or if the machine
/// crashed. In these cases, its state is recovered under a new replica ID.
package hearsay.engine.wal;
