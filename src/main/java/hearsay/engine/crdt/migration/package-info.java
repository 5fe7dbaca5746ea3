/// Old names of rules, which stories, lessons, presets and settings of any release may contain.
/// Options, the HTTP API and the metrics know only the current names.
package hearsay.engine.crdt.migration;
