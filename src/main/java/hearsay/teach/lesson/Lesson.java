package hearsay.teach.lesson;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.spacetime.EventLabels;
import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.expression.Snapshots;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// One variant of a lesson file, with all variables substituted.
///
/// @param id the file name without its extension: letters, digits and hyphens
/// @param minutes the duration in class, 1 to 15
/// @param idea the lesson's key idea, shown on the summary page
/// @param teacherNotes notes that only the teacher sees
/// @param setup the initial cluster, with the message delay at which the lesson is taught
/// @param pages the lesson's pages in order; never empty
/// @param harms headlines for outcomes that are bad even though the replicas agree
public record Lesson(
    String id,
    LocalizedText title,
    int minutes,
    Kind kind,
    LocalizedText idea,
    LocalizedText misconception,
    LocalizedText teacherNotes,
    ClusterSettings setup,
    List<Page> pages,
    List<Remark> harms,
    List<Claim> claims,
    List<FailingScenario> failingScenarios,
    Figure figure,
    Summary summary) {
  public Lesson {
    pages = List.copyOf(pages);
    harms = List.copyOf(harms);
    claims = List.copyOf(claims);
    failingScenarios = List.copyOf(failingScenarios);
  }

  /// Returns a copy of the lesson that ends at `page`, counted from 0. The solution of that page is
  /// replaced by its `not-enough` commands, which deliberately fail to reach the goal.
  public Lesson withPartialSolution(int page) {
    var some = new ArrayList<>(pages.subList(0, page));
    some.add(pages.get(page).withPartialSolution());
    return with(setup, some);
  }

  public Lesson with(ClusterSettings otherSetup, List<Page> otherPages) {
    return new Lesson(
        id,
        title,
        minutes,
        kind,
        idea,
        misconception,
        teacherNotes,
        otherSetup,
        otherPages,
        harms,
        claims,
        failingScenarios,
        figure,
        summary);
  }

  /// Whether the student's own actions can change the answer on `page`, counted from 0, because
  /// controls are unlocked by then. A hunt's fault stays the same however it is probed.
  public boolean dependsOnStudent(int page) {
    return pages.get(page).task() instanceof Page.Task.Question question
        && (kind != Kind.HUNT || question.form().dependsOnUpdates())
        && pages.stream().limit(page + 1L).anyMatch(each -> !each.unlocks().isEmpty());
  }

  /// Returns the headline of the first harm that holds in `snapshot`.
  public Optional<LocalizedText> harmIn(ClusterSnapshot snapshot) {
    return Remark.first(harms, new Snapshots(snapshot, Map.of())).map(Remark::text);
  }

  /// Whether the lesson chooses the labels of the space–time diagram.
  public boolean hasLabels() {
    return pages.stream()
        .anyMatch(
            page -> page.labels() != EventLabels.NONE || page.revealedLabels() != EventLabels.NONE);
  }

  /// Whether the cluster must have manual delivery from its start. Otherwise the nodes would gossip
  /// before the first command, and the diagram would have events that the lesson does not count.
  public boolean startsManual() {
    return hasLabels() && pages.getFirst().entryCommands().indexOf(new Step.SetManual(true)) == 0;
  }

  /// Whether the nodes gossip in rounds at some point.
  public boolean hasRounds() {
    return setup.gossipMode().hasRounds()
        || pages.stream()
            .flatMap(Page::commands)
            .anyMatch(it -> it instanceof Step.SetGossip(var mode) && mode.hasRounds());
  }

  /// Returns the seed of the lesson's cluster. In rounds it decides the answers, so the window, the
  /// check and the grader all use the lesson's own.
  public long clusterSeed(long otherwise) {
    return hasRounds() ? setup.seed() : otherwise;
  }

  public boolean hasExternalNodes() {
    return pages.stream()
        .flatMap(Page::commands)
        .anyMatch(Command.StartExternalNode.class::isInstance);
  }

  public enum Kind {
    /// A guided lesson led by a teacher.
    LESSON,
    /// An exercise in which the student must reach a goal with limited actions and no instructions.
    CHALLENGE,
    /// An exercise in which the student must find a hidden fault in the cluster.
    HUNT
  }

  /// The visualisation shown beside the lesson's pages.
  public enum Figure {
    GRAPH,
    /// The cluster graph together with a table of each node's PN-counter entries.
    ENTRIES,
    /// The space–time diagram instead of the graph.
    SPACE_TIME,
    /// The graph with the messages that change nothing, which are otherwise hidden once a side is
    /// up to date.
    ALL_MESSAGES,
    /// The graph with opened cards, the bytes of a message and the discovery server.
    INSIDE
  }

  /// The optional revision material shown on a lesson's summary page.
  ///
  /// @param question an exam-style question
  /// @param answer the model answer to `question`, hidden until requested
  /// @param reference further reading
  public record Summary(
      List<Term> terms, LocalizedText question, LocalizedText answer, LocalizedText reference) {
    public Summary {
      terms = List.copyOf(terms);
    }
  }

  /// A standard term that the lesson introduces.
  public record Term(LocalizedText name, LocalizedText definition) {}

  /// A condition that must hold at the end of the lesson.
  public record Claim(String id, LocalizedText text, Expression condition) {}

  /// A scenario that must make one of the lesson's claims false. It proves that the claim can fail.
  public record FailingScenario(AlternativeSetup scenario, String claim) {}
}
