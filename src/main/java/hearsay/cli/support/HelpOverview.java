package hearsay.cli.support;

import hearsay.engine.crdt.Rule;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Help;

/// The one-screen summary printed by `hearsay --help`.
public final class HelpOverview {
  private static final List<String> EXAMPLES =
      List.of(
          "hearsay --lesson partition-and-heal --projector",
          "hearsay --nodes 8 --topology ring",
          "hearsay export demo.hearsay --as gif");

  private HelpOverview() {}

  public static String render(Help help) {
    var root = help.commandSpec();
    var lines = new ArrayList<String>();
    lines.add(CommandTexts.get("overview.usage"));
    lines.add(root.usageMessage().description()[0]);
    lines.add("");
    lines.add(CommandTexts.get("overview.options"));
    lines.add(row("--nodes N", CommandTexts.get("overview.nodes")));
    var others = Rule.keywords(Rule.LISTED.stream().filter(rule -> !rule.isDefault()).toList());
    lines.add(row("--rule RULE", CommandTexts.get("overview.rule", others)));
    lines.add(row("--lesson NAME", CommandTexts.get("overview.lesson")));
    lines.add(row("--projector", CommandTexts.get("overview.projector")));
    lines.add(row("--lang LANGUAGE", root.findOption(LanguageArgument.NAME).description()[0]));
    lines.add(row("--help, --version", CommandTexts.get("overview.help")));
    lines.add("");
    lines.add(CommandTexts.get("overview.commands"));
    for (var name : help.subcommands().keySet()) {
      lines.add(row(name, CommandTexts.get("overview.command." + name)));
    }
    lines.add("");
    lines.add(CommandTexts.get("overview.examples"));
    EXAMPLES.forEach(example -> lines.add("  " + example));
    lines.add("");
    return String.join(System.lineSeparator(), lines);
  }

  private static String row(String name, String description) {
    return "  %-18s %s".formatted(name, description);
  }
}
