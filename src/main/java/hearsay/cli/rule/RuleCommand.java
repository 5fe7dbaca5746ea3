package hearsay.cli.rule;

import picocli.CommandLine.Command;

/// `hearsay rule`: the parent of the commands that create, play and check merge rules.
@Command(
    name = "rule",
    subcommands = {NewCommand.class, PlayCommand.class, CheckCommand.class})
public final class RuleCommand {}
