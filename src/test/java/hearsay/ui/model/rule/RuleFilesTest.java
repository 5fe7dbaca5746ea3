package hearsay.ui.model.rule;

import static hearsay.base.text.Wording.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.rule.RuleStatus.Running;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.WindowPreset;
import hearsay.ui.model.setup.ClusterChoice;
import hearsay.ui.model.setup.ComparisonVariant;
import hearsay.verify.rule.check.CheckOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The loop of saving, checking, playing and restarting, with real runners and nodes.
class RuleFilesTest {
  private static final Texts TEXTS = Texts.of(RuleFiles.class);
  private static final Texts MODEL = Texts.of(ClusterChoice.class);
  private static final long HOP_NANOS = 20_000_000;

  /// Each runner appends its process ID to a file. It creates none, which could race the clean-up.
  private static final String HEAD =
      """
      import os
      runners = os.open(os.path.join(os.path.dirname(__file__), "runners"), os.O_WRONLY | os.O_APPEND)
      os.write(runners, b"%d\\n" % os.getpid())
      TYPE = "counter"
      def empty(): return 0
      def value(state): return state
      def merge(a, b): return max(a, b)
      """;

  /// A decrement breaks `grows`.
  private static final String MAXIMUM =
      "def apply(state, op): return state + (op.amount if op.kind == 'increment' else -op.amount)";

  /// Any update breaks `meaning`.
  private static final String HUNDREDS = "def apply(state, op): return state + 100";

  @TempDir private Path directory;
  private Path file;
  private PulsedLab lab;
  private LabViewModel model;

  @BeforeEach
  void startWithAVersionedCounter() throws IOException {
    Files.createFile(directory.resolve("runners"));
    file = directory.resolve("my_rule.py");
    lab = new PulsedLab(new ClusterSettings(2, Rule.VERSIONED, Topology.MESH, HOP_NANOS, 1));
    model = lab.model();
  }

  @AfterEach
  void noRunnerOutlivesTheWindow() {
    lab.close();
    awaitRunners(0);
  }

  @Test
  @Tag("long")
  void savingChecksAgainAndOnlyARestartOrAStoryRunsTheNewVersion() throws IOException {
    var spoken = new ArrayList<String>();
    model.announcer().lineProperty().subscribe(line -> spoken.add(line));
    open(MAXIMUM);
    awaitStory("n1-1 n1>n2");
    assertThat(spoken).anyMatch(line -> line.contains(status().verdict().headline("my_rule.py")));
    assertThat(model.setupProperty().get().ruleName()).isEqualTo("my_rule.py");
    assertThat(status().running()).isEqualTo(Running.SAVED_VERSION);

    save(HUNDREDS);
    awaitStory("n1+1");
    assertThat(status().running()).isEqualTo(Running.OLDER_VERSION);
    model.run().startOver();
    lab.pulse();
    assertThat(incrementN1()).isEqualTo(1);

    model.rules().askToPlay();

    awaitEndOfStory();
    assertThat(lab.value("n1")).isEqualTo(100);
    assertThat(status().running()).isEqualTo(Running.SAVED_VERSION);

    var first = model.cluster();
    model.rules().askToPlay();
    assertThat(question()).as("the story's own run needs no question").isEmpty();
    awaitEndOfStory();
    assertThat(model.cluster()).isNotSameAs(first);
    assertThat(List.of(lab.value("n1"), lab.value("n2"), lab.value("n4")))
        .containsExactly(100L, 0L, -1L);

    save(MAXIMUM);
    model.rules().restart();
    lab.pulse();
    assertThat(lab.now().nodes()).as("the size before the story").hasSize(5);
    assertThat(incrementN1()).isEqualTo(1);
    awaitStory("n1-1 n1>n2");
    awaitRunners(1);
  }

  @Test
  @Tag("long")
  void brokenOrDeletedFileLeavesTheClusterRunning() throws IOException {
    var before = model.cluster();
    open("def apply(:");
    assertThat(model.cluster()).isSameAs(before);
    assertThat(model.rules().statusProperty().get()).isNull();
    var notice = model.notices().shown().getFirst();
    assertThat(notice.text()).contains("my_rule.py", "8");

    save(MAXIMUM);
    notice.action().run();
    lab.pulse();
    awaitStory("n1-1 n1>n2");

    var running = model.cluster();
    save("def apply(:");
    lab.until(() -> status().verdict() instanceof RuleVerdict.Checked(CheckOutcome.NotLoaded _, _));
    assertThat(status().canRestart()).isFalse();
    Files.delete(file);
    lab.until(() -> status().verdict() instanceof RuleVerdict.Missing);
    assertThat(model.cluster()).isSameAs(running);
    assertThat(incrementN1()).isEqualTo(1);
  }

  @Test
  @Tag("long")
  void storyIsNotPlayedOnAVersionSavedAfterItsCheck() throws IOException {
    open(MAXIMUM);
    awaitStory("n1-1 n1>n2");
    incrementN1();
    var running = model.cluster();

    model.rules().askToPlay();
    save(HUNDREDS);
    model.gate().confirmation().confirm();
    lab.pulse();

    assertThat(model.cluster()).isSameAs(running);
    assertThat(lab.caption().content())
        .isEqualTo(TEXTS.phrase("changed", new ProcessNames.Verbatim("my_rule.py")));
  }

  @Test
  @Tag("long")
  void storyPlaysBesideABuiltInRuleAndIsUndoneOnBoth() throws IOException {
    open(HUNDREDS);
    awaitStory("n1+1");
    model.choice().askFor(ComparisonVariant.of(Rule.PN));
    lab.pulse();

    model.rules().askToPlay();
    awaitEndOfStory();
    lab.until(() -> twinValue() == 1);
    assertThat(lab.value("n1")).isEqualTo(100);

    model.steps().back();
    lab.until(() -> twinValue() == 0);
    assertThat(lab.value("n1")).isZero();
  }

  private long twinValue() {
    var node = model.comparison().snapshot().orElseThrow().node("n1").orElseThrow();
    return node.state().asCounter().value().longValue();
  }

  @Test
  void continuingKeepsTheRuleButNoPresetOrSettingDoes() throws IOException {
    open(HUNDREDS);
    incrementN1();
    incrementN1();
    var first = model.cluster();
    model.steps().back();
    lab.pulse();
    assertThat(incrementN1()).isEqualTo(200);
    assertThat(model.cluster()).isNotSameAs(first);

    model.start().save(LabSettings.DEFAULT.start().size());
    assertThat(model.settings().start().cluster().rule()).isEqualTo(Rule.VERSIONED);
    assertThat(model.activity().recentFiles()).isEmpty();
    var preset = directory.resolve("class.preset");
    model.start().presets().save(preset);
    lab.until(() -> !model.notices().shown().isEmpty());
    assertThat(model.notices().shown())
        .extracting(Notice::advice)
        .containsExactly(MODEL.phrase("preset.custom.why"));
    assertThat(WindowPreset.read(preset).start().cluster().rule()).isEqualTo(Rule.VERSIONED);
  }

  @Test
  @Tag("long")
  void recordingSaysThatItCannotContinueWithoutItsRuleFile() throws IOException {
    open(HUNDREDS);
    incrementN1();
    var saved = new ArrayList<Path>();
    model.recordings().save(directory.resolve("run"), saved::add);
    lab.until(() -> !saved.isEmpty());
    model.choice().askFor(Rule.PN);
    lab.pulse();
    var running = model.cluster();
    model.recordings().open(saved.getFirst());
    lab.until(model.timeline()::isRecording);
    model.timeline().toEnd();
    lab.pulse();

    model.operations().operate("n1", 1);
    lab.pulse();

    assertThat(lab.caption().text()).isEqualTo(CLUSTER.text("resume.custom", "my_rule.py"));
    assertThat(model.gate().canAct()).isFalse();
    assertThat(model.cluster()).isSameAs(running);
    assertThat(lab.value("n1")).isEqualTo(100);
  }

  @Test
  @Tag("long")
  void lessonClosesTheFileAndReturnsToTheLastBuiltInRule() throws IOException {
    open(HUNDREDS);

    model.lessons().opener().resume("partition-and-heal");
    lab.until(model.lessons()::isPlaying);
    lab.until(() -> model.rules().statusProperty().get() == null);
    awaitRunners(0);
    model.lessons().close();

    lab.until(() -> lab.now().rule() == Rule.VERSIONED);
  }

  @Test
  @Tag("long")
  void startOverReplacesARunnerThatHasExited() throws IOException {
    open("def apply(state, op): return state + 1 if op.kind == 'increment' else os._exit(3)");
    model.operations().operate("n1", -1);
    lab.until(() -> status().running() == Running.STOPPED);

    model.run().startOver();
    lab.pulse();

    assertThat(incrementN1()).isEqualTo(1);
  }

  private void save(String apply) throws IOException {
    Files.writeString(file, HEAD + apply + "\n");
  }

  private void open(String apply) throws IOException {
    save(apply);
    model.rules().askToOpen(file);
    lab.pulse();
  }

  private RuleStatus status() {
    return Objects.requireNonNull(
        model.rules().statusProperty().get(), () -> "" + model.notices().shown());
  }

  private String question() {
    return model.gate().confirmation().questionProperty().get();
  }

  private long incrementN1() {
    long before = lab.value("n1");
    model.operations().operate("n1", 1);
    lab.until(() -> lab.value("n1") != before);
    return lab.value("n1");
  }

  private void awaitStory(String story) {
    lab.until(() -> status().verdict().story().map(Object::toString).orElse("").equals(story));
  }

  private void awaitEndOfStory() {
    lab.until(this::hasNext);
    while (hasNext()) {
      model.steps().next();
      lab.pulse();
    }
  }

  private boolean hasNext() {
    var list = model.steps().listProperty().get();
    return list.taken() < list.steps().size();
  }

  private void awaitRunners(int count) {
    await()
        .until(() -> {
          try (var runners = Files.lines(directory.resolve("runners"))) {
            return runners
                    .flatMap(it -> ProcessHandle.of(Long.parseLong(it)).stream())
                    .filter(ProcessHandle::isAlive)
                    .count()
                == count;
          }
        });
  }
}
