package hearsay.ui.shell.mode;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Seeds;
import hearsay.Sweep;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.Host;
import hearsay.journal.spacetime.EventLabels;
import hearsay.story.BundledLecture;
import hearsay.story.Story;
import hearsay.teach.practice.Handout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.testfx.api.FxToolkit;
import org.testfx.util.WaitForAsyncUtils;

/// Presses the window's commands at random, across all its features, and checks the [Invariants]. A
/// failure is shrunk to a few presses, which can be added to [#knownSequences].
///
/// `-Dsequences=1000` runs more sequences in memory, and `-DfirstSeed` chooses where they begin.
class RandomPressesTest {
  private static final int PRESSES = 60;
  private static final String REPLICAS = "menu.course/lectures/lectures.replicas";
  private static final String CAPTIONED =
      """
      rule pn; nodes 2
      caption: Each node gets three likes.
      n1+1; n2+1; n1+1; n2+1; n1+1; n2+1
      say: Neither has told the other.
      """;

  @TempDir private static Path directory;
  private static Presses.Samples samples;
  private static Invariants.Reference reference;

  @BeforeAll
  static void giveEachLectureInANewWindow() throws Exception {
    FxToolkit.registerPrimaryStage();
    samples =
        new Presses.Samples(
            Files.writeString(directory.resolve("time.story"), BundledLecture.TIME.read().text()),
            Files.writeString(directory.resolve("short.story"), "rule pn; n1+1; n1>n2; n2+1\n"),
            Files.writeString(directory.resolve("captioned.story"), CAPTIONED),
            directory.resolve("run.hearsay"),
            Handout.of("mine", Story.parse("rule pn; n1+1; n1>n2; n2+1"), EventLabels.LAMPORT));
    reference =
        onFx(() -> {
          try (var window = new TestWindow(new MemoryHost(), directory)) {
            var lectures =
                Stream.of(BundledLecture.values())
                    .map(it -> "menu.course/lectures/lectures." + it.id());
            var found = Invariants.Reference.of(new Presses(window, samples), lectures.toList());
            window.lab.recordings().save(samples.recording(), _ -> {});
            window.settle();
            return found;
          }
        });
  }

  static Stream<List<String>> knownSequences() {
    return Stream.of(
        List.of("practice open", "practice close", REPLICAS, Presses.NEXT, Presses.NEXT),
        List.of("practice open", "watch", Presses.RESET),
        List.of(
            "study WATCH lost-updates",
            Presses.NEXT,
            Presses.NEXT,
            Presses.NEXT,
            Presses.NEXT,
            Presses.PICK,
            Presses.NEXT,
            Presses.RESET,
            Presses.CONTINUE),
        List.of(
            "study PRACTISE merging",
            "problem scene",
            Presses.CONTINUE,
            Presses.SOLVE,
            Presses.CONTINUE,
            Presses.SOLVE,
            Presses.CONTINUE,
            Presses.FORGET,
            "answer yes"),
        List.of(
            "menu.cluster/log.with",
            "menu.cluster/updates/node.increment/n2",
            "menu.cluster/node.crash/n2",
            "menu.cluster/node.erase/n2",
            Presses.EDIT,
            Presses.BACK,
            "menu.cluster/node.erase/n2",
            "menu.cluster/node.restart/n2"),
        List.of("start lossy", "lesson skip", Presses.RESET, Presses.CONTINUE),
        List.of(
            "start stale-read",
            Presses.COURSE,
            Presses.EDIT,
            "menu.cluster/updates/node.increment/n1",
            "practice open",
            Presses.COURSE,
            "answer cancel"),
        List.of("open captioned", Presses.NEXT, "history scrub", Presses.NEXT, Presses.NEXT),
        List.of("menu.course/lessons.practice/OR-Set", "open scene", Presses.BACK, "open scene"),
        List.of(REPLICAS, Presses.NEXT, "practice open", "watch", "practice close"),
        List.of(REPLICAS, "scene 7", Presses.NEXT, "menu.view/view.history/command.start"),
        List.of(
            "menu.course/lectures/lectures.gossip",
            "scene 4",
            "menu.view/view.history/command.start"),
        List.of(
            "menu.course/lectures/lectures.gossip",
            "scene 3",
            "menu.cluster/name.newRace",
            Presses.BACK,
            Presses.NEXT,
            Presses.NEXT),
        List.of("practice open", "watch", "open lecture"),
        List.of(REPLICAS, "screens mirrored", "screens extended", Screens.PRESENT, Presses.NEXT),
        List.of(REPLICAS, Screens.NOTES, "screens ENTER in notes"),
        List.of(
            REPLICAS,
            "scene 7",
            "menu.cluster/twin/Versioned counter",
            Presses.END_COMPARISON,
            "answer yes"),
        List.of(REPLICAS, "scene 7", "menu.cluster/twin/Versioned counter", "scene 8", "scene 7"),
        List.of(
            "menu.cluster/twin/Versioned counter", Presses.EDIT, "type", REPLICAS, "answer cancel"),
        List.of(
            "open story",
            Presses.EDIT,
            "menu.cluster/updates/node.increment/n1",
            "menu.file/file.quit"));
  }

  @ParameterizedTest
  @MethodSource("knownSequences")
  void knownSequenceKeepsTheInvariants(List<String> presses) throws Exception {
    onFx(() -> {
      try (var window = newWindow(MemoryHost::new)) {
        var user = new Presses(window, samples);
        var invariants = new Invariants(user, reference);
        for (var press : presses) {
          assertThat(user.find(press)).as(press).isPresent();
          invariants.press(press);
        }
        return true;
      }
    });
  }

  /// Without this, the invariant of [Screens] could hold because it sees no answer at all.
  @Test
  void clickOnShowNotesRevealsAnswers() throws Exception {
    var presses = List.of(REPLICAS, "screens extended", Screens.PRESENT, Screens.SHOW_NOTES);

    var failure =
        play(
            MemoryHost::new,
            (user, invariants) -> {
              presses.forEach(invariants::press);
              assertThat(user.screens().answers()).isNotEmpty();
            });

    assertThat(failure).isEmpty();
  }

  static LongStream quickSeeds() {
    return Seeds.from(1, Long.getLong("sequences", 3));
  }

  static LongStream socketSeeds() {
    return Seeds.from(1001, 4);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("quickSeeds")
  void randomPressesKeepTheInvariants(long seed) throws Exception {
    check(seed, () -> new MemoryHost(seed));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("socketSeeds")
  @Tag("long")
  @Sweep.Sample(every = 3)
  void randomPressesKeepTheInvariantsOnRealSockets(long seed) throws Exception {
    check(seed, () -> Host.SYSTEM);
  }

  private static void check(long seed, Supplier<Host> host) throws Exception {
    var presses = new ArrayList<String>();
    var random = new SplittableRandom(seed);
    var failure =
        play(
            host,
            (user, invariants) -> {
              while (presses.size() < PRESSES) {
                presses.add(user.pick(random));
                invariants.press(presses.getLast());
              }
            });
    if (failure.isPresent()) {
      var shortest = shrink(presses, host);
      var cause = replay(shortest, host).or(() -> failure).orElseThrow();
      throw new AssertionError("seed " + seed + " fails after " + shortest + ": " + cause, cause);
    }
  }

  /// Leaves out ever smaller runs of presses, as long as the rest still fails.
  private static List<String> shrink(List<String> failing, Supplier<Host> host) throws Exception {
    var shortest = failing;
    for (int length : List.of(16, 8, 4, 2, 1, 1)) {
      for (int end = shortest.size() - 1; end > 0; end -= length) {
        var fewer = new ArrayList<>(shortest);
        fewer.subList(Math.max(0, end - length), end).clear();
        shortest = replay(fewer, host).isPresent() ? fewer : shortest;
      }
    }
    return shortest;
  }

  private static Optional<Throwable> replay(List<String> presses, Supplier<Host> host)
      throws Exception {
    return play(host, (_, invariants) -> presses.forEach(invariants::press));
  }

  private interface Sequence {
    void press(Presses user, Invariants invariants);
  }

  /// Plays a sequence in a new window, and returns its failure. JavaFX hands what a listener throws
  /// to the thread's handler.
  private static Optional<Throwable> play(Supplier<Host> host, Sequence sequence) throws Exception {
    return onFx(() -> {
      var failures = new ArrayList<Throwable>();
      var thread = Thread.currentThread();
      var handler = thread.getUncaughtExceptionHandler();
      thread.setUncaughtExceptionHandler((_, thrown) -> failures.add(thrown));
      try (var window = newWindow(host)) {
        var user = new Presses(window, samples);
        sequence.press(user, new Invariants(user, reference));
      } catch (AssertionError | RuntimeException thrown) {
        failures.add(thrown);
      } finally {
        thread.setUncaughtExceptionHandler(handler);
      }
      return failures.stream().findFirst();
    });
  }

  private static TestWindow newWindow(Supplier<Host> host) throws IOException {
    return new TestWindow(host.get(), Files.createTempDirectory(directory, "window"));
  }

  private static <T> T onFx(Callable<T> task) throws Exception {
    return WaitForAsyncUtils.asyncFx(task).get();
  }
}
