package hearsay.ui.model.editor;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.journal.verdict.Settling;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.Prompts;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.TypedStory;
import hearsay.ui.model.message.Caption;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Prepares a story in the window's model, and waits for the consequences of each action.
final class Author implements AutoCloseable {
  final PulsedLab lab;
  final LabViewModel model;
  final StoryEditor editor;

  /// The dialogs that have opened: "story" or "recording".
  final List<String> dialogs = new ArrayList<>();

  Author() throws IOException {
    this(new MemoryHost());
  }

  Author(MemoryHost host) throws IOException {
    lab = new PulsedLab(new ClusterSettings(3, Rule.PN, Topology.MESH, 0, 1).withHost(host));
    model = lab.model();
    editor = model.editor();
  }

  void act(Runnable action) {
    action.run();
    lab.until(() -> model.recordings().progressProperty().get().isEmpty() && isStill());
  }

  /// Whether the running cluster's gossip has settled, or is held.
  boolean isStill() {
    var now = model.cluster().journal().latest();
    return now.isPaused() || Settling.isSettled(now);
  }

  void play(String story) {
    act(() -> assertThat(TypedStory.open(model, story)).isEmpty());
  }

  void increment(String node) {
    act(() -> model.operations().operate(node, 1));
  }

  void next() {
    act(model.steps()::next);
  }

  String text() {
    return editor.text().textProperty().get();
  }

  void edit(String from, String to) {
    act(editor::open);
    assertThat(text()).contains(from);
    act(() -> editor.text().type(text().replace(from, to)));
  }

  /// Clicks *Add words*, and types at the caret.
  void addWords(String words) {
    act(() -> editor.additions().addWords(caret -> fillIn(caret, words)));
  }

  /// Clicks *Add question*, and types the question and its choices.
  void addQuestion(String question, String right, String... wrong) {
    act(() -> editor.additions().addQuestion(caret -> fillIn(caret, question, right, wrong)));
  }

  void fillIn(int caret, String words) {
    editor.text().type(new StringBuilder(text()).insert(caret, words).toString());
  }

  void fillIn(int caret, String question, String right, String... wrong) {
    fillIn(text().indexOf("right: \n", caret) + "right: ".length(), right);
    for (var choice : wrong) {
      fillIn(text().indexOf("wrong: \n", caret) + "wrong: ".length(), choice);
    }
    fillIn(caret, question);
  }

  /// Presses Ctrl+S, and chooses `file` if asked.
  void save(Path file) {
    var answers = Prompts.choosingStory(file, dialogs);
    act(() -> model.storyFiles().save(answers));
  }

  /// Returns the command of the caption's button whose label has this key.
  Optional<Runnable> offer(String key) {
    List<Caption.Run> offers =
        switch (lab.caption().action()) {
          case Caption.Several(var all) -> all;
          case Caption.Run one -> List.of(one);
          case Caption.Action _ -> List.of();
        };
    return offers.stream()
        .filter(it -> it.label().key().equals(key))
        .map(Caption.Run::command)
        .findFirst();
  }

  String question() {
    return model.gate().confirmation().questionProperty().get();
  }

  void confirm() {
    assertThat(question()).isNotEmpty();
    act(model.gate().confirmation()::confirm);
  }

  void discard() {
    assertThat(question()).isNotEmpty();
    act(model.gate().confirmation()::chooseAlternative);
  }

  boolean mayQuit() {
    return model.run().mayQuit(() -> {});
  }

  @Override
  public void close() {
    lab.close();
  }
}
