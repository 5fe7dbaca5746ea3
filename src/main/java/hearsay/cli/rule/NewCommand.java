package hearsay.cli.rule;

import hearsay.base.file.AtomicFile;
import hearsay.cli.option.OutputPath;
import hearsay.verify.rule.check.RuleTemplate;
import hearsay.verify.rule.program.RuleSource;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `hearsay rule new`: creates a rule file from a template.
@Command(name = "new")
final class NewCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "FILE", descriptionKey = "file", converter = OutputPath.ToFile.class)
  private Path file;

  @Option(names = "--type", paramLabel = "counter|cart")
  private String type = "counter";

  @Option(names = "--plain")
  private boolean isPlain;

  @Override
  public Integer call() {
    var template = template();
    try {
      AtomicFile.checkDestination(file);
      template.write(file);
    } catch (FileAlreadyExistsException _) {
      throw RuleTexts.usage(spec, "new.taken", file.toString());
    } catch (FileSystemException e) {
      throw new ParameterException(spec.commandLine(), file + ": " + AtomicFile.reason(e), e);
    } catch (IOException e) {
      throw new ParameterException(spec.commandLine(), AtomicFile.reason(e), e);
    }
    var argument = RuleTexts.quoted(List.of(RuleTexts.argument(file)));
    spec.commandLine()
        .getOut()
        .println(
            template == RuleTemplate.JAVA_COUNTER
                ? RuleTexts.get(
                    "new.java", argument, "hearsay rule check --command java " + argument)
                : RuleTexts.get("new.done", argument, "hearsay rule check " + argument));
    return ExitCode.OK;
  }

  private RuleTemplate template() {
    boolean isJava = RuleSource.isJava(file);
    if (!RuleSource.isRuleFile(file.toString())) {
      throw RuleTexts.usage(spec, "new.extension", file.toString());
    }
    return switch (type.toLowerCase(Locale.ROOT)) {
      case "counter" -> {
        if (isJava) {
          yield isPlain ? RuleTemplate.PLAIN_JAVA_COUNTER : RuleTemplate.JAVA_COUNTER;
        }
        yield RuleTemplate.COUNTER;
      }
      case "cart" -> isJava ? RuleTemplate.PLAIN_JAVA_CART : RuleTemplate.CART;
      default -> throw RuleTexts.usage(spec, "new.type", type);
    };
  }
}
