package hearsay.ui.model;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.file.Recording;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.LessonCommands;
import hearsay.teach.lesson.LocalizedText;
import hearsay.teach.lesson.ReleasedLessons;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.teach.lesson.play.PageVisit;
import hearsay.teach.lesson.play.Phase;
import hearsay.ui.model.command.MessageCommands;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Reads the last hint of each step and does what it says with the window's commands.
class LessonHintsTest {
  private static final Pattern NODE = Pattern.compile("\\bn\\d+");

  /// What a reader does on meeting each phrase. Add a row when a hint uses a new one.
  private static final Map<String, BiConsumer<LessonDriver, MatchResult>> PHRASES =
      Map.ofEntries(
          entry("(?:\\+ on|increment) (n\\d)( twice)?", LessonHintsTest::increment),
          entry("(n\\d)–(n\\d)", LessonHintsTest::clickLink),
          entry("every link of (n\\d) except the one to (n\\d)", LessonHintsTest::cutOthers),
          entry("between (n\\d) and (n\\d)", LessonHintsTest::clickLink),
          entry("(add|remove) (milk|eggs|bread) at (n\\d)", LessonHintsTest::edit),
          entry("(add|subtract) 1 at (n\\d)", LessonHintsTest::edit),
          entry("read at (n\\d)", (user, found) -> user.model.nodes().read(found.group(1))),
          entry("let (?:(m\\d)|[^.,]*?) arrive at (n\\d)", LessonHintsTest::letArrive),
          entry("the reply at (n\\d)", (user, found) -> deliverNewest(user, found.group(1), null)),
          entry("click (m\\d(?:, m\\d)* and m\\d)", LessonHintsTest::clickMessages),
          entry("both messages", LessonHintsTest::clickAllMessages),
          entry("restart on (n\\d)\\. .* all neighbours", LessonHintsTest::restartAndSend),
          entry("once the phone .* remove the eggs there", LessonHintsTest::removeOnPhone),
          entry("heal all", (user, _) -> user.model.links().healAll()),
          entry(
              "halves",
              (user, _) -> user.model.links().apply(user.model.partitions().halves().cut())),
          entry("crash (n\\d)", (user, found) -> user.model.nodes().crash(found.group(1))),
          entry("restart (n\\d)", (user, found) -> user.model.nodes().restart(found.group(1))),
          entry(
              "restart the",
              (user, _) -> user.model.nodes().restart(user.lab.now().down().getFirst().name())),
          entry(
              "click pull",
              (user, _) ->
                  user.model.choice().gossip().changeMode(it -> it.withStyle(GossipStyle.PULL))),
          entry("wait", (user, _) -> user.settle()),
          entry("hearsay node --rule versioned", (user, _) -> startExternalNode(user)));

  static List<String> lessons() {
    return LessonLibrary.open().ids();
  }

  @ParameterizedTest
  @MethodSource("lessons")
  @Tag("long")
  @Sweep.Sample(every = 4)
  void lastHintSolvesEveryStep(String id) throws IOException {
    playByHints(LessonDriver.builtIn(id), "");
  }

  @ParameterizedTest
  @ValueSource(strings = {"54132", "14253"})
  @Tag("long")
  void halvesSolvesThePartitionStepInAnyLayout(String leftToRight) throws IOException {
    playByHints(ReleasedLessons.of("partition-and-heal"), leftToRight);
  }

  @Test
  void hintsOfTheReleasedPartitionLessonWork() throws IOException {
    var file =
        Path.of("src/test/resources/hearsay/released/a7cb4132/lessons/partition-and-heal.yaml");
    playByHints(LessonFile.read(file, 1).lesson().orElseThrow(), "54132");
  }

  /// @param leftToRight node numbers in their order on the screen
  private static void playByHints(Lesson lesson, String leftToRight) throws IOException {
    var places = new HashMap<String, Recording.Position>();
    for (int i = 0; i < leftToRight.length(); i++) {
      places.put("n" + leftToRight.charAt(i), new Recording.Position(i / 10.0, 0));
    }
    try (var user = new LessonDriver(lesson)) {
      user.model.partitions().setPositionSource(() -> places);

      user.play(turn -> follow(turn.hints().getLast(), user));

      assertThat(user.progress().phase()).isEqualTo(Phase.FINISHED);
      assertThat(user.progress().visits()).noneMatch(PageVisit::isSolutionShown);
    }
  }

  private static void follow(LocalizedText hint, LessonDriver user) {
    var text = hint.in(LocalizedText.ENGLISH);
    var actions = new TreeMap<Integer, Runnable>();
    var unread = text;
    for (var phrase : PHRASES.entrySet()) {
      var pattern = Pattern.compile(phrase.getKey(), Pattern.CASE_INSENSITIVE);
      for (var found : pattern.matcher(text).results().toList()) {
        actions.put(found.start(), () -> phrase.getValue().accept(user, found));
      }
      unread = pattern.matcher(unread).replaceAll("");
    }
    assertThat(actions).as("known phrases in: %s", text).isNotEmpty();
    assertThat(nodes(unread)).as("nodes outside known phrases in: %s", text).isEmpty();
    assertThat(hint.byLanguage().values())
        .allSatisfy(translation -> assertThat(nodes(translation)).isEqualTo(nodes(text)));
    assertThat(user.progress().phase()).isEqualTo(Phase.TURN);
    for (var action : actions.values()) {
      action.run();
      user.lab.pulse();
    }
  }

  private static List<String> nodes(String text) {
    return NODE.matcher(text).results().map(MatchResult::group).distinct().toList();
  }

  private static void cutOthers(LessonDriver user, MatchResult found) {
    for (var peer : user.lab.now().nodes().keySet()) {
      if (!peer.equals(found.group(1)) && !peer.equals(found.group(2))) {
        user.model.links().toggle(new Link(found.group(1), peer));
        user.lab.pulse();
      }
    }
  }

  private static void increment(LessonDriver user, MatchResult found) {
    for (int clicks = found.group(2) == null ? 1 : 2; clicks > 0; clicks--) {
      var before = user.lessons.cluster().operations().increments();
      user.model.operations().operate(found.group(1), 1);
      user.until(() -> !user.lessons.cluster().operations().increments().equals(before));
    }
  }

  private static void edit(LessonDriver user, MatchResult found) {
    var update = (Step.Operate) LessonCommands.parse(found.group().toLowerCase(Locale.ROOT));
    user.model.operations().operate(update.node(), update.operation());
  }

  private static void letArrive(LessonDriver user, MatchResult found) {
    deliverNewest(user, found.group(2), found.group(1));
  }

  private static void deliverNewest(LessonDriver user, String to, @Nullable String name) {
    var waiting =
        user.lessons.cluster().waiting().stream()
            .filter(message -> message.link().to().equals(to))
            .filter(message -> name == null || message.name().equals(name))
            .toList();
    new MessageCommands(user.model.gate(), user.model.captions()).deliver(waiting.getLast());
  }

  /// Clicks the messages on their way to the last node.
  private static void clickMessages(LessonDriver user, MatchResult found) {
    var last = user.lessons.cluster().running().getLast().name();
    for (var name : found.group(1).split(", | and ", -1)) {
      deliverNewest(user, last, name);
      user.lab.pulse();
    }
  }

  private static void clickAllMessages(LessonDriver user, MatchResult found) {
    var commands = new MessageCommands(user.model.gate(), user.model.captions());
    user.lessons.cluster().waiting().forEach(commands::deliver);
  }

  private static void restartAndSend(LessonDriver user, MatchResult found) {
    user.model.nodes().restart(found.group(1));
    user.until(() -> user.lessons.cluster().down().isEmpty());
    new MessageCommands(user.model.gate(), user.model.captions()).send(found.group(1), null);
  }

  private static void removeOnPhone(LessonDriver user, MatchResult found) {
    user.settle();
    var update = (Step.Operate) LessonCommands.parse("remove eggs at n1");
    user.model.operations().operate(update.node(), update.operation());
  }

  private static void clickLink(LessonDriver user, MatchResult found) {
    user.model.links().toggle(new Link(found.group(1), found.group(2)));
  }

  /// In this process rather than from a terminal; it joins through the same discovery server.
  private static void startExternalNode(LessonDriver user) {
    try {
      user.model.cluster().startExternalNode();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
