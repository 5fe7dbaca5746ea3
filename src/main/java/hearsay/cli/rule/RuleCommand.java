package hearsay.cli.rule;

import picocli.CommandLine.Command;

/// `hearsay rule`: the parent of the commands that play and check merge rules.
@Command(
    name = "rule",
    subcommands = {PlayCommand.class, CheckCommand.class})
public final class RuleCommand {}
