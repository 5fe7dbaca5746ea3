package hearsay.ui.model.lesson;

import hearsay.base.text.Direction;
import hearsay.base.text.Texts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.teach.lesson.LocalizedText;
import hearsay.teach.lesson.Page.Task.Question;
import hearsay.teach.lesson.vote.ClassVote;
import hearsay.teach.lesson.vote.VoteCount;
import hearsay.teach.lesson.vote.VoteOptions;
import hearsay.teach.lesson.vote.VoteTable;
import hearsay.teach.vote.Ballot;
import hearsay.ui.model.lesson.Lessons.View;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/// View model of classroom voting on lesson questions. The teacher's count of raised hands is added
/// to the votes from phones. Page and option indexes are zero-based. Application thread only.
public final class ClassVotes {
  private static final Texts TEXTS = Texts.of(ClassVotes.class);

  /// The maximum number of raised hands that can be entered for an option.
  public static final int MAX_HANDS = 999;

  /// The class vote of each lesson page, and the status of phone voting.
  public record State(Map<Integer, ClassVote> votes, PhoneAccess phones) {
    public State {
      votes = Map.copyOf(votes);
    }
  }

  private final PhonePage phonePage = new PhonePage();
  private final ReadOnlyObjectWrapper<State> state =
      new ReadOnlyObjectWrapper<>(new State(Map.of(), PhoneAccess.OFF));
  private final ReadOnlyIntegerWrapper count = new ReadOnlyIntegerWrapper();
  private final ReadOnlyIntegerWrapper refused = new ReadOnlyIntegerWrapper();

  private final Map<Integer, VoteOptions> options = new HashMap<>();

  /// The index of the lesson page on which a voting round was last opened.
  private int page;

  private Ballot paper = new Ballot(LocalizedText.ENGLISH, "", List.of());
  private VoteCount hands = VoteCount.none(0);

  /// Whether phone voting is enabled. The setting carries over to later questions of the lesson.
  private boolean isByPhone;

  /// Whether the teacher has already tried to close the current voting round while it had no votes.
  private boolean wasEmpty;

  ClassVotes() {
    phonePage
        .accessProperty()
        .addListener((property, before, now) -> state.set(new State(state.get().votes(), now)));
  }

  public ReadOnlyObjectProperty<State> stateProperty() {
    return state.getReadOnlyProperty();
  }

  /// The number of votes in the latest round.
  public ReadOnlyIntegerProperty countProperty() {
    return count.getReadOnlyProperty();
  }

  /// The number of votes rejected because too many phones share an address.
  public ReadOnlyIntegerProperty refusedProperty() {
    return refused.getReadOnlyProperty();
  }

  /// The vote on a page's question; [ClassVote#NONE] if there was none.
  public ClassVote vote(int pageIndex) {
    return state.get().votes().getOrDefault(pageIndex, ClassVote.NONE);
  }

  /// The answer options of a lesson page. The class must have started a vote on that page.
  public VoteOptions options(int pageIndex) {
    return Objects.requireNonNull(options.get(pageIndex), "there was no vote on this page");
  }

  public boolean isInUse() {
    return !state.get().votes().isEmpty();
  }

  private void change(ClassVote vote) {
    var votes = new HashMap<>(state.get().votes());
    if (vote.hasStarted()) {
      votes.put(page, vote);
    } else {
      votes.remove(page);
    }
    state.set(new State(votes, state.get().phones()));
  }

  /// Opens the first or second round of voting on the displayed question.
  void ask(View.Playing playing, ClusterSnapshot cluster, String language) {
    var shown = playing.progress().shownPage();
    var asked = playing.lesson().pages().get(shown);
    if (asked.task() instanceof Question question
        && VoteOptions.isVotable(question)
        && vote(shown).canOpen()) {
      page = shown;
      wasEmpty = false;
      var texts =
          options.computeIfAbsent(shown, any -> VoteOptions.of(question, cluster)).texts(language);
      paper =
          new Ballot(
              language,
              Direction.marked(asked.question().in(language)),
              texts.stream().map(Direction::marked).toList());
      hands = VoteCount.none(texts.size());
      if (isByPhone) {
        phonePage.open(null, paper);
      }
      count();
      change(vote(page).opened());
    }
  }

  /// Returns the next step of the class vote, and also performs that step if it is `CLOSE` or
  /// `SHOW`. However, a round without votes stays open.
  ClassVote.Step advance() {
    var next = vote(page).next();
    if (next == ClassVote.Step.CLOSE && count.get() > 0) {
      close();
    } else if (next == ClassVote.Step.CLOSE) {
      // Ignore a premature key press. A second press skips an empty second round.
      var isInsisted = wasEmpty && !vote(page).rounds().isEmpty();
      wasEmpty = true;
      return isInsisted ? ClassVote.Step.ANSWER : next;
    } else if (next == ClassVote.Step.SHOW) {
      show();
    }
    return next;
  }

  /// The reason why [#advance] left the voting round open; empty if the round is closed.
  String blockedReason() {
    var vote = vote(page);
    return vote.isOpen()
        ? TEXTS.get(vote.rounds().isEmpty() ? "vote.none" : "vote.none.again")
        : "";
  }

  /// The number of hands raised for an option in the open round.
  public int hands(int option) {
    return hands.votes().get(option);
  }

  /// Sets the number of hands raised for an answer option, from 0 to [#MAX_HANDS].
  public void count(int option, int counted) {
    if (vote(page).isOpen()) {
      hands =
          new VoteCount(
              IntStream.range(0, hands.votes().size())
                  .mapToObj(at -> at == option ? counted : hands(at))
                  .toList());
      count();
    }
  }

  /// Serves the voting page on the address that the user named, instead of a private address of
  /// this machine. A loopback address allows a rehearsal without a network.
  public void useHost(InetAddress host) {
    phonePage.useHost(host);
  }

  /// Enables phone voting on the local address `at`, or on the default address if `at` is null.
  public void enablePhones(@Nullable InetAddress at) {
    if (vote(page).isOpen()) {
      isByPhone = true;
      phonePage.open(at, paper);
    }
  }

  /// Disables phone voting and discards the phone votes of the open round.
  public void disablePhones() {
    isByPhone = false;
    phonePage.close();
    count();
  }

  /// Stops the vote server at exit. May be called from any thread.
  public void stop() {
    phonePage.stop();
  }

  private VoteCount counted() {
    var phones = phonePage.votes();
    return phones.isEmpty() ? hands : hands.plus(new VoteCount(phones));
  }

  private void count() {
    count.set(counted().total());
    refused.set(phonePage.refused());
  }

  /// Closes the current voting round. A round without votes is discarded.
  public void close() {
    if (vote(page).isOpen()) {
      phonePage.closeRound();
      count();
      change(vote(page).closed(counted()));
      if (!vote(page).hasStarted()) {
        phonePage.close();
      }
    }
  }

  public void show() {
    if (vote(page).hasStarted() && !vote(page).isOpen()) {
      change(vote(page).shown());
    }
  }

  void end() {
    close();
    show();
    phonePage.close();
  }

  void reset() {
    isByPhone = false;
    options.clear();
    phonePage.close();
    if (isInUse()) {
      state.set(new State(Map.of(), PhoneAccess.OFF));
    }
  }

  void onFrame() {
    phonePage.onFrame();
    if (vote(page).isOpen()) {
      count();
    }
  }

  public VoteTable table(View.Playing playing, String language) {
    var questions =
        state.get().votes().entrySet().stream()
            .sorted(Map.Entry.comparingByKey())
            .map(vote -> question(playing, vote.getKey(), vote.getValue(), language))
            .toList();
    return new VoteTable(playing.lesson().id(), questions);
  }

  private VoteTable.Question question(
      View.Playing playing, int pageIndex, ClassVote vote, String language) {
    var outcome = playing.progress().visits().get(pageIndex).outcome();
    return new VoteTable.Question(
        pageIndex + 1,
        playing.lesson().pages().get(pageIndex).question().in(language),
        options(pageIndex).texts(language),
        outcome == null ? List.of() : options(pageIndex).right(outcome.key()),
        vote);
  }
}
