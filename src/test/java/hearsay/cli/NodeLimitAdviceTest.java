package hearsay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.cli.support.CommandTexts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.story.Story;
import hearsay.story.StoryException;
import hearsay.ui.model.settings.WindowPreset;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A refused node count names the limit that applies, and advises only what the rule can do.
class NodeLimitAdviceTest {
  private static final Texts STORY = Texts.of(StoryException.class);

  @TempDir private Path directory;

  static Stream<Rule> smallRules() {
    return Stream.of(Rule.values()).filter(it -> !it.isCustom() && !it.isStateBasedCounter());
  }

  private static String limitOf(Rule rule, int nodes) {
    var reason = ClusterSettings.nodesRefusal(rule, nodes).orElseThrow();
    return STORY.get("story.nodes.rule", nodes, reason);
  }

  @ParameterizedTest
  @MethodSource("smallRules")
  void aStoryIsToldTheLimitOfItsRule(Rule rule) {
    var named = "rule " + rule.notation();

    assertThat(refusal("rule", "play", named + "; nodes 13")).contains(limitOf(rule, 13));
    assertThat(refusal("rule", "play", "nodes 101; " + named + ";")).contains(limitOf(rule, 101));
  }

  @ParameterizedTest
  @ValueSource(strings = {"nodes 13", "rule pn; nodes 13", "scene: a\nnodes 13"})
  void aRuleOnTheCommandLineWins(String text) throws IOException {
    var story = file("a.story", text);
    var own = file("own.py", "");
    var cart = limitOf(Rule.OR_SET, 13);
    var custom = limitOf(Rule.CUSTOM_COUNTER, 13);
    var out = directory.resolve("out").toString();

    assertThat(refusal("rule", "play", "or-set", story)).contains(cart);
    assertThat(refusal("rule", "play", "or-set", text)).contains(cart);
    assertThat(refusal("rule", "play", own, story)).contains(custom);
    assertThat(refusal("rule", "play", story, "--delivery", "fifo"))
        .contains(limitOf(Rule.OPERATIONS_CAUSAL, 13));
    assertThat(refusal(story, "--rule", "or-set")).contains(cart);
    assertThat(refusal(story, "--rule-file", own)).contains(custom);
    assertThat(refusal("export", story, "--rule", "or-set", "--as", "csv", "--out", out))
        .contains(cart);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "rule pn; ", "rule versioned; "})
  void aCounterCanFollowTheAdviceToGossipInRounds(String rule) throws StoryException {
    assertThat(refusal("rule", "play", "scene: a\n" + rule + "nodes 13"))
        .contains(CommandTexts.withAsciiQuotes(STORY.get("story.nodes", 13, 12, 100)));

    var advised = Story.parse(rule + "nodes 100; gossip push");
    advised.check(advised.ruleAfter(Rule.PN));
  }

  @Test
  void roundsAreNotAdvisedWhereTheyWouldNotHelp() {
    assertThat(refusal("rule", "play", "pn", "consistency majority; nodes 13"))
        .contains(STORY.get("story.nodes.setup", 13, 12));
    assertThat(refusal("rule", "play", "pn", "bug sums; nodes 13"))
        .contains(STORY.get("story.nodes.setup", 13, 12));
    assertThat(refusal("rule", "play", "pn", "gossip push; nodes 101"))
        .contains(STORY.get("story.nodes.setup", 101, 100));
  }

  @ParameterizedTest
  @ValueSource(ints = {13, 1001})
  void optionsAreToldTheLimitOfTheirRuleFirst(int count) throws IOException {
    var nodes = "--nodes=" + count;

    assertThat(refusal("--rule", "lww", nodes, "--manual"))
        .contains(CommandTexts.get("rule.nodes", "lww", 12, count));
    assertThat(refusal("--preset", file("a.preset", "rule: lww"), nodes, "--manual"))
        .contains(CommandTexts.get("rule.nodes", "lww", 12, count));
    assertThat(refusal("--delivery", "fifo", nodes, "--manual"))
        .contains(CommandTexts.get("rule.nodes", "operations-fifo", 12, count));
    assertThat(refusal("--rule-file", file("own.py", ""), nodes, "--manual"))
        .contains(CommandTexts.get("own.nodes", 12, count));
    assertThat(refusal("--preset", file("a.preset", "rule: lww\nnodes: " + count)))
        .contains(Texts.of(WindowPreset.class).get("preset.nodes", "lww", 12));
  }

  private String file(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text).toString();
  }

  private static String refusal(String... arguments) {
    var text = new StringWriter();
    var writer = new PrintWriter(text, true);
    assertThat(RootCommand.execute(writer, writer, arguments)).as("%s", text).isEqualTo(2);
    return text.toString();
  }
}
