package hearsay.ui.model.setup;

import hearsay.base.text.Texts;
import hearsay.cluster.ClusterFactory;
import hearsay.cluster.Engine;
import hearsay.cluster.OpenFiles;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.ui.model.command.RunningCluster;
import hearsay.ui.model.command.RunningCluster.Succession;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Starts the main cluster and, if requested, a comparison cluster. Application thread only, except
/// for [#close].
public final class TwinLauncher implements AutoCloseable {
  private static final Texts TEXTS = Texts.of(TwinLauncher.class);

  private final RunningCluster running;
  private final Comparison comparison;

  /// A comparison cluster that a worker thread has started and that is not shown yet.
  private final AtomicReference<@Nullable Engine> arriving = new AtomicReference<>();

  private @Nullable TwinVariant wanted;

  public record Started(Engine engine, TwinVariant variant) {}

  public TwinLauncher(RunningCluster running, Comparison comparison) {
    this.running = running;
    this.comparison = comparison;
  }

  /// Requests a comparison cluster for every later start of the main cluster.
  void request(TwinVariant variant) {
    wanted = variant;
  }

  /// Whether the write-ahead log option in `settings` conflicts with the comparison cluster's bug.
  boolean forbidsLog(ClusterSettings settings) {
    return wanted != null && wanted.mainSettings(settings).isLogged() != settings.isLogged();
  }

  /// Whether these settings would end the comparison, because both clusters would be identical or
  /// the user changes to another family of rules, or between a built-in rule and their own.
  boolean endsWith(ClusterSettings settings) {
    var before = running.settings().rule();
    return wanted != null
        && (settings.rule().family() != before.family()
            || settings.rule().isCustom() != before.isCustom()
            || !wanted.suits(settings));
  }

  /// Replaces the main cluster and starts any comparison cluster in the same step, so that neither
  /// misses an update. Returns false if another cluster is already starting.
  boolean replace(ClusterSettings settings, Consumer<String> failed) {
    var variant = wanted;
    if (variant == null || endsWith(settings)) {
      return running.replace(settings, failed);
    }
    var other = variant.change().apply(settings).withDiscovery(new DiscoveryChoice.None());
    var engine = variant.engine();
    var own = variant.mainSettings(settings);
    var starter = running.starter();
    var otherStarter = engine == null ? starter : engine.starter();
    return running.replace(
        TEXTS.get("starting.two"),
        () -> startBoth(starter, own, otherStarter, other),
        reason -> {
          wanted = comparison.isRunning() ? variant : null;
          failed.accept(reason);
        });
  }

  /// Like [#replace], but both clusters continue the present run, which `replay` plays again.
  /// Returns false if the comparison cluster has other links, on which the moves may be impossible.
  boolean replay(ClusterSettings settings, ClusterFactory replay, Consumer<String> failed) {
    var variant = endsWith(settings) ? null : wanted;
    var other = variant == null ? settings : variant.change().apply(settings);
    if (other.topology() != settings.topology()) {
      return false;
    }
    return running.replace(
        TEXTS.get("starting.again"),
        Succession.REPLAYED,
        () ->
            variant == null
                ? replay.start(settings)
                : startBoth(
                    replay, settings, replay, other.withDiscovery(new DiscoveryChoice.None())),
        failed);
  }

  /// Continues a run, and that of the comparison cluster if `other` is given. Returns false if
  /// another cluster is already starting.
  boolean resume(
      ClusterSettings settings,
      ClusterFactory own,
      @Nullable ClusterFactory other,
      Consumer<String> failed) {
    var variant = wanted;
    return running.replace(
        TEXTS.get("continuing"),
        Succession.CONTINUED,
        () ->
            variant == null || other == null
                ? own.start(settings)
                : startBoth(
                    own,
                    settings,
                    other,
                    variant.change().apply(settings).withDiscovery(new DiscoveryChoice.None())),
        failed);
  }

  private Engine startBoth(
      ClusterFactory starter,
      ClusterSettings settings,
      ClusterFactory otherStarter,
      ClusterSettings other)
      throws IOException {
    OpenFiles.checkTogether(settings, other);
    var beside = otherStarter.start(other);
    try {
      var started = starter.start(settings);
      arriving.set(beside);
      return started;
    } catch (IOException | RuntimeException e) {
      beside.close();
      throw e;
    }
  }

  public void cancel() {
    wanted = null;
  }

  /// Returns the newly started comparison cluster, or null. The caller must close the cluster.
  public @Nullable Started takeStarted() {
    var engine = arriving.getAndSet(null);
    if (engine != null && wanted == null) { // cancelled while it was starting
      var _ = new RunningCluster(engine).closeAsync();
    }
    return engine == null || wanted == null ? null : new Started(engine, wanted);
  }

  @Override
  public void close() {
    var engine = arriving.getAndSet(null);
    if (engine != null) {
      engine.close();
    }
  }
}
