package hearsay.cluster.process;

import hearsay.base.file.AtomicFile;
import hearsay.base.file.TextFile;
import hearsay.cluster.ClusterFactory;
import hearsay.cluster.Engine;
import hearsay.cluster.settings.Capabilities;
import hearsay.cluster.settings.Capability;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.EngineOption;
import hearsay.engine.net.http.Json;
import hearsay.engine.net.http.MalformedJsonException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/// An installed third-party engine: a directory with the [EngineLauncher] files and an
/// `engine.json` description such as this:
///
/// `{"name":"Pekko 1.7.1", "cuts":"a cut drops messages", "tunings":[{"key":"write", "words":"write
/// to", "values":["local","all"], "fastest":"all"}]}`
///
/// An engine that serves the quorum requests of [NodeProcess] adds `"quorums":true`.
public record EngineHome(Path directory, Capabilities capabilities) implements ClusterFactory {
  private static final Logger LOG = LoggerFactory.getLogger(EngineHome.class);
  private static final int MAX_FILE_BYTES = 1 << 20;

  private static final Path DEFAULT_DIRECTORY = Path.of("target", "engines");

  /// Reads an engine's description. `name` is the engine's command-line name, such as "pekko".
  ///
  /// @param wanted the engine's directory, or null for the build's output directory
  /// @throws IOException if the description is missing or invalid
  public static EngineHome find(String name, @Nullable Path wanted) throws IOException {
    var directory = wanted == null ? DEFAULT_DIRECTORY.resolve(name) : wanted;
    var file = directory.resolve("engine.json");
    if (!Files.isRegularFile(file)) {
      throw new IOException(
          "no engine '%s' in %s: build it with mvn -Pengines package, or specify its directory"
                  .formatted(name, directory.toAbsolutePath())
              + " with --engine-home");
    }
    try {
      var json = TextFile.read(file, MAX_FILE_BYTES).validText();
      return new EngineHome(
          directory.toAbsolutePath(),
          capabilities(Json.parse(json.getBytes(StandardCharsets.UTF_8))));
    } catch (MalformedJsonException | IllegalArgumentException e) {
      throw new IOException(
          "%s is not a valid engine description: %s".formatted(file, e.getMessage()), e);
    } catch (IOException e) {
      throw new IOException("%s can't be read: %s".formatted(file, AtomicFile.reason(e)), e);
    }
  }

  /// Returns the engines in the build's output directory, skipping unreadable ones.
  public static List<EngineHome> installed() {
    var names = Objects.requireNonNullElse(DEFAULT_DIRECTORY.toFile().list(), new String[0]);
    var found = new ArrayList<EngineHome>();
    for (var name : names) {
      try {
        found.add(find(name, null));
      } catch (IOException e) {
        LOG.info("{}", e.getMessage());
      }
    }
    return found;
  }

  private static Capabilities capabilities(JsonNode description) {
    var options = new ArrayList<EngineOption>();
    for (var option : description.path("tunings")) {
      var values = new ArrayList<String>();
      option.path("values").forEach(value -> values.add(value.asString("")));
      options.add(
          new EngineOption(
              text(option, "key"),
              text(option, "words"),
              values,
              text(option, "fastest"),
              values.isEmpty() ? "" : values.getFirst()));
    }
    var quorums = description.path("quorums");
    if (!quorums.isMissingNode() && !quorums.isBoolean()) {
      throw new IllegalArgumentException("'quorums' must be true or false, without quotes");
    }
    Set<Capability> supported = quorums.asBoolean(false) ? Set.of(Capability.QUORUMS) : Set.of();
    return new Capabilities(
        text(description, "name"), text(description, "cuts"), supported, options);
  }

  private static String text(JsonNode object, String field) {
    var value = object.path(field);
    if (!value.isString()) {
      throw new IllegalArgumentException(
          "'" + field + (value.isMissingNode() ? "' is missing" : "' must be a string in quotes"));
    }
    return value.stringValue();
  }

  /// Returns a copy with the given options changed.
  ///
  /// @throws IllegalArgumentException if a key or value is not supported
  public EngineHome withOptions(Map<String, String> chosen) {
    var left = new HashMap<>(chosen);
    var next = new ArrayList<EngineOption>();
    for (var option : capabilities.options()) {
      var value = left.remove(option.key());
      next.add(value == null ? option : option.with(value));
    }
    if (!left.isEmpty()) {
      throw new IllegalArgumentException(
          "%s has no setting '%s'; available settings: %s"
              .formatted(
                  capabilities.name(),
                  left.keySet().iterator().next(),
                  keys(capabilities.options())));
    }
    return new EngineHome(
        directory,
        new Capabilities(
            capabilities.name(), capabilities.cutDescription(), capabilities.supported(), next));
  }

  private static String keys(List<EngineOption> options) {
    return String.join(", ", options.stream().map(EngineOption::key).toList());
  }

  @Override
  public Engine start(ClusterSettings settings) throws IOException {
    return ProcessCluster.start(this, settings);
  }
}
