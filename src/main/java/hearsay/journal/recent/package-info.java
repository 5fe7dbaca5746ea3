/// What happened last before a given moment, which a snapshot does not record. Start with
/// [RecentEvents].
package hearsay.journal.recent;
