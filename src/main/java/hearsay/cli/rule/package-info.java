/// `hearsay rule` and its subcommands, which play stories and check merge rules.
package hearsay.cli.rule;
