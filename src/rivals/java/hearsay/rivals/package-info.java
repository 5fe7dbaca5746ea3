/// Hearsay beside other replicated counters, in the same run: each node a process of its own, all
/// on loopback, each engine with its defaults and with its fastest settings.
///
/// An [hearsay.rivals.Engine] starts, counts, reads and stops; a [hearsay.rivals.Contestant] is one
/// with its settings. Start reading at [hearsay.rivals.Contest], which says what is measured. Not
/// part of the program, and compiled only to be run: `mvn -Privals verify`.
@NullMarked
package hearsay.rivals;

import org.jspecify.annotations.NullMarked;
