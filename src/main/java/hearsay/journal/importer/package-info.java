/// Import of JSON, ShiViz and Maelstrom traces from other programs. Start with [RecordingLoader].
package hearsay.journal.importer;
