import hearsay.base.text.Language;
import hearsay.cli.RootCommand;
import hearsay.cli.support.HelpTexts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import picocli.AutoComplete;
import picocli.CommandLine;

/// Build step that writes the man page, the shell completion and the manual's stories into a
/// `share` directory. It runs in the project's root.
void main(String[] args) throws IOException {
  var share = Path.of(args[0]);
  copyStories("lectures", share);
  copyStories("exercises", share);
  var hearsay = RootCommand.commandLine();
  hearsay.setResourceBundle(new HelpTexts());
  write(
      share.resolve("bash-completion/completions/hearsay"), AutoComplete.bash("hearsay", hearsay));
  for (var language : Language.ALL) {
    Language.set(language);
    var isEnglish = language.equals(Locale.ENGLISH);
    write(
        share
            .resolve("man")
            .resolve(isEnglish ? "" : language.getLanguage())
            .resolve("man1/hearsay.1"),
        """
        .TH HEARSAY 1
        .SH NAME
        hearsay \\- %s
        """
                .formatted(hearsay.getCommandSpec().usageMessage().description()[0])
            + help(hearsay));
  }
}

/// A teacher opens and edits these files, so the module's resources cannot serve.
void copyStories(String folder, Path share) throws IOException {
  try (var stories = Files.newDirectoryStream(Path.of("assets", folder), "*.story")) {
    for (var story : stories) {
      write(share.resolve("hearsay", folder).resolve(story.getFileName()), Files.readString(story));
    }
  }
}

void write(Path file, String text) throws IOException {
  Files.createDirectories(file.getParent());
  Files.writeString(file, text);
}

/// Formats the help of a command and its subcommands.
String help(CommandLine command) {
  var page = new StringBuilder(".SH " + command.getCommandSpec().qualifiedName() + "\n.EX\n");
  command
      .getUsageMessage(CommandLine.Help.Ansi.OFF)
      .lines()
      .map(line -> "\\&" + line.replace("\\", "\\e").replace("-", "\\-") + "\n")
      .forEach(page::append);
  page.append(".EE\n");
  command.getSubcommands().values().stream()
      .filter(each -> !each.getCommandSpec().usageMessage().hidden())
      .map(this::help)
      .forEach(page::append);
  return page.toString();
}
