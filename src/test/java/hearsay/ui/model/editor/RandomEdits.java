package hearsay.ui.model.editor;

import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.story.Lecture;
import hearsay.story.StoryException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/// A user who clicks and types at random while the editor is open.
final class RandomEdits {
  /// The stories with which a sequence may begin. The empty one is the first screen.
  private static final List<String> STORIES =
      List.of(
          "",
          """
          title: Likes
          # The first scene
          scene: One
          nodes 3; log on; manual off
          board: a + b
          say: First n1 counts, and
          n1+1 n2+2; cut n1-n3 # two likes
          ask: What does n3 show?
          right: 3 | It hears from n2.
          wrong: 2
          note: Let them vote.
          caption: Another like
          n3+1 n1+1
          say: They agree.

          scene: Two
          nodes 4; log on; manual off; split n1 | n2 n3 n4; n1+1; say: Apart.
          heal all
          ask: And now?
          right: 1
          wrong: 0
          """,
          """
          names Ana Ben Cem
          Ana+1>m1; say: One waits.
          Ben+2>m2 m1>Ben
          keep m2
          m2>Cem Cem>Ana
          start over
          Cem+1>m1
          m1>Ana\
          """);

  private static final List<String> ENDINGS =
      List.of(".", ",", " and", " we", "?!", "; n1+1", " # no comment", ": “so” – (really)", " …");
  private static final int MAX_NODES = 6;

  /// The actions so far.
  final List<String> log = new ArrayList<>();

  /// The words and comments that have been typed.
  final List<String> typed = new ArrayList<>();

  private final Author user;
  private final SplittableRandom random;

  RandomEdits(Author user, long seed) {
    this.user = user;
    random = new SplittableRandom(seed);
    var story = any(STORIES);
    if (!story.isEmpty()) {
      user.play(story);
    }
    user.act(user.editor::open);
  }

  /// Takes one action, and waits for its consequences.
  void act() {
    var steps = user.model.steps();
    switch (random.nextInt(16)) {
      case 0, 1, 2 -> take("next", steps::next);
      case 3 -> take("back", steps::back);
      case 4 -> take("apply", user.editor.revisions()::apply);
      case 5, 6, 7 -> type();
      case 8 -> takeAny(otherActions());
      case 9 ->
          take(
              "add words",
              () -> user.editor.additions().addWords(at -> user.fillIn(at, newWords())));
      case 10 ->
          take(
              "add question",
              () ->
                  user.editor
                      .additions()
                      .addQuestion(at -> user.fillIn(at, newWords(), newWords(), newWords())));
      default -> takeAny(clicks());
    }
  }

  private void takeAny(Map<String, Runnable> actions) {
    var name = any(List.copyOf(actions.keySet()));
    take(name, actions.get(name));
  }

  private void take(String name, Runnable action) {
    log.add(name);
    action.run();
    user.lab.pulse();
    // A run that continues from a paused moment is paused too.
    user.lab.until(() -> !user.model.isBusy());
    var place = user.model.timeline().script().place();
    setPaused(place.run().isHeld(place.taken()));
    user.lab.until(() -> !user.model.timeline().isLive() || user.isStill());
    repairCaptions();
  }

  private void setPaused(boolean isPaused) {
    if (user.model.timeline().isLive()
        && user.model.cluster().journal().latest().isPaused() != isPaused) {
      user.model.pace().togglePause();
    }
  }

  /// Turns a caption into a note if its steps have left the scene, as after *Back*. The editor
  /// keeps such a line and lists it as a mistake.
  private void repairCaptions() {
    try {
      var _ = Lecture.parse(user.text());
    } catch (StoryException wrong) {
      var lines = new ArrayList<>(user.text().lines().toList());
      for (var mistake : wrong.each()) {
        int index = Math.max(0, mistake.line() - 1);
        lines.set(index, lines.get(index).replaceFirst("^caption: Word", "note: Word"));
      }
      user.editor.text().type(String.join("\n", lines) + "\n");
    }
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private Map<String, Runnable> otherActions() {
    var delivery = user.model.delivery();
    var actions = new LinkedHashMap<String, Runnable>();
    actions.put("new scene", () -> user.editor.additions().addScene(_ -> {}));
    actions.put("manual mode", delivery::toggle);
    actions.put(
        "reopen",
        () -> {
          user.editor.hide();
          user.editor.open();
        });
    return actions;
  }

  private Map<String, Runnable> clicks() {
    var model = user.model;
    var now = user.lab.now();
    var nodes = NodeNames.sorted(now.nodes().keySet());
    var node = any(nodes);
    var other = any(nodes);
    var clicks = new LinkedHashMap<String, Runnable>();
    clicks.put(node + "+1", () -> model.operations().operate(node, 1));
    clicks.put(other + "-1", () -> model.operations().operate(other, -1));
    clicks.put(node + "+1, words and " + other + "+1 in haste", () -> hurry(node, other));
    if (!node.equals(other)) {
      clicks.put("link " + node + "-" + other, () -> model.links().toggle(new Link(node, other)));
    }
    if (nodes.size() > 1) {
      clicks.put("side " + node, () -> model.links().makeSide(Set.of(node)));
    }
    clicks.put("heal all", model.links()::healAll);
    if (now.node(node).filter(NodeSnapshot::isRunning).isPresent()) {
      clicks.put("crash " + node, () -> model.nodes().crash(node));
    } else {
      clicks.put("restart " + node, () -> model.nodes().restart(node));
      clicks.put("erase " + node, () -> model.nodes().erase(node));
    }
    if (nodes.size() < MAX_NODES) {
      clicks.put("join", model.choice().shape()::addOne);
    }
    var messages = model.links().messages();
    for (var it : now.waiting().stream().limit(3).toList()) {
      clicks.put(it.name() + ">" + it.link().to(), () -> messages.deliver(it));
    }
    now.waiting().stream()
        .limit(1)
        .forEach(it -> clicks.put("drop " + it.name(), () -> messages.drop(it)));
    return clicks;
  }

  /// Takes a second step while the gossip of the first still moves.
  private void hurry(String first, String second) {
    setPaused(true);
    user.model.operations().operate(first, 1);
    user.lab.pulse();
    type("say: %s", Integer.MAX_VALUE);
    user.model.operations().operate(second, 1);
  }

  private String newWords() {
    typed.add("Word" + typed.size() + any(ENDINGS));
    return typed.getLast();
  }

  private void type() {
    var form =
        any(
            List.of(
                "say: %s",
                "say: %s",
                "ask: %s\nwrong: %s | %s\nright: %s",
                "caption: %s",
                "board: %s",
                "note: %s",
                "# %s"));
    int lines = (int) user.text().lines().count();
    int place = user.editor.text().lineProperty().get();
    type(form, any(List.of(lines, place, random.nextInt(lines + 1))));
  }

  /// Types lines with new words below a line, unless they would be a mistake there.
  private void type(String form, int below) {
    var words = new ArrayList<String>();
    while (words.size() < form.split("%s", -1).length - 1) {
      words.add("Word" + (typed.size() + words.size()) + any(ENDINGS));
    }
    var text = new ArrayList<>(user.text().lines().toList());
    var added = form.formatted(words.toArray());
    text.add(Math.min(below, text.size()), added);
    var whole = String.join("\n", text) + "\n";
    if (isValid(whole)) {
      log.add("type ‘" + added + "’ below line " + Math.min(below, text.size() - 1));
      typed.addAll(added.startsWith("#") ? List.of(added) : words);
      user.editor.text().type(whole);
    }
  }

  private static boolean isValid(String text) {
    try {
      var _ = Lecture.parse(text);
      return true;
    } catch (StoryException _) {
      return false;
    }
  }
}
