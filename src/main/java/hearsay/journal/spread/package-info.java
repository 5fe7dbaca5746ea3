/// How an update spreads: when each node receives it ([Rumour]), how many messages that takes
/// ([Spread]), and what happens to one of those messages ([FrameHistory]).
package hearsay.journal.spread;
