package hearsay.cli.verify;

import hearsay.cli.option.NumberRange;
import hearsay.cli.support.CommandTexts;
import hearsay.cli.support.Version;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/// `hearsay simulate`: runs deterministic simulations in virtual time.
@Command(name = "simulate")
public final class SimulateCommand implements Callable<Integer> {
  private static final long FIRST_SEED = 1;

  @Spec private CommandSpec spec;
  @Mixin private CampaignOptions campaign;
  @Mixin private DisseminationOptions dissemination;

  @Option(names = "--nodes", paramLabel = "A..B", converter = NumberRange.Converter.class)
  private @Nullable NumberRange nodes;

  @Option(names = "--seed", paramLabel = "S", converter = ReportedSeed.Converter.class)
  private @Nullable ReportedSeed reported;

  @Override
  public Integer call() throws IOException, InterruptedException {
    int exitCode = simulate();
    if (spec.commandLine().getOut().checkError()) {
      throw new IOException(CommandTexts.get("output.closed"));
    }
    return exitCode;
  }

  private int simulate() throws IOException, InterruptedException {
    var seed = reported == null ? null : reported.number();
    if (reported != null && reported.isFromOtherBuild(Version.commit())) {
      var warning = CommandTexts.get("simulate.commit", reported.commit(), Version.commit());
      spec.commandLine().getErr().println(spec.qualifiedName() + ": " + warning);
    }
    if (!dissemination.isWanted()) {
      dissemination.checkUnused();
      return campaign.run(nodes, seed);
    }
    campaign.checkUnused();
    dissemination.run(nodes, Objects.requireNonNullElse(seed, FIRST_SEED));
    return ExitCode.OK;
  }

  /// A seed as printed in a failure report, with an optional Git commit: `25` or `25@354cb4f1e2d0`.
  record ReportedSeed(long number, String commit) {
    private static final Pattern PATTERN = Pattern.compile("(-?[0-9]{1,19})(?:@(\\S+))?");

    /// Whether another build reported the seed. If so, it may produce a different fault schedule.
    boolean isFromOtherBuild(String ownCommit) {
      return !ownCommit.startsWith(commit) && !commit.startsWith(ownCommit);
    }

    static final class Converter implements ITypeConverter<ReportedSeed> {
      @Override
      public ReportedSeed convert(String text) {
        var found = PATTERN.matcher(text);
        if (!found.matches() || new BigInteger(found.group(1)).bitLength() >= Long.SIZE) {
          throw new TypeConversionException(CommandTexts.get("simulate.seed", text));
        }
        return new ReportedSeed(
            Long.parseLong(found.group(1)), Objects.requireNonNullElse(found.group(2), ""));
      }
    }
  }
}
