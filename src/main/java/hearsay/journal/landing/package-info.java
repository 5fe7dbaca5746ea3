/// Which messages land on a card, what they are compared with, and which of them is told. Start
/// with [Landings].
package hearsay.journal.landing;
