/// `hearsay rule` and its subcommands, which create merge rules, play stories on them and check
/// them.
package hearsay.cli.rule;
