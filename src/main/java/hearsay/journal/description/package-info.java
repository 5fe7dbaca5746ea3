/// What a state or a message holds, as every view shows it. Start with [Description].
package hearsay.journal.description;
