package hearsay.cli.verify;

import hearsay.cli.option.NumberRange;
import hearsay.cli.support.CommandTexts;
import hearsay.cli.support.Usage;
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
import picocli.CommandLine.Model.OptionSpec;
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
  @Mixin private GossipOptions gossip;

  @Option(names = "--nodes", paramLabel = "A..B")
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
    for (var option : spec.commandLine().getParseResult().matchedOptions()) {
      checkApplies(option);
    }
    if (!dissemination.isWanted()) {
      return campaign.run(nodes, seed);
    }
    disseminate(Objects.requireNonNullElse(seed, FIRST_SEED));
    return ExitCode.OK;
  }

  private void disseminate(long seed) throws IOException {
    try {
      if (gossip.isWanted()) {
        gossip.run(nodes, seed, campaign.isJson());
      } else {
        dissemination.run(nodes, seed);
      }
    } catch (OutOfMemoryError e) {
      throw new IOException(CommandTexts.get("simulate.memory"), e);
    }
  }

  /// Throws a usage error if the chosen simulation would ignore the option.
  private void checkApplies(OptionSpec option) {
    if (isIn("campaign", option) && Objects.equals(option.getValue(), option.initialValue())) {
      return; // such as `--bug none`
    }
    var name = option.names()[0];
    boolean isForSweep = name.equals("--kill") || name.equals("--csv");
    if (!dissemination.isWanted()) {
      if (isForSweep || isIn("gossip", option)) {
        throw Usage.error(spec, "simulate.dissemination", name);
      }
    } else if (name.equals("--json") || isIn("gossip", option)) {
      if (!gossip.isWanted()) {
        throw Usage.error(spec, "simulate.gossip", name);
      }
    } else if (isIn("campaign", option)) {
      throw Usage.error(spec, "simulate.other", name, "--dissemination");
    } else if (isForSweep && gossip.isWanted()) {
      throw Usage.error(spec, "simulate.other", name, "--gossip");
    }
  }

  private boolean isIn(String mixin, OptionSpec option) {
    return Objects.requireNonNull(spec.mixins().get(mixin)).findOption(option.longestName())
        != null;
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
