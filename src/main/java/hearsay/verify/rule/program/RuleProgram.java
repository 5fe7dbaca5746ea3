package hearsay.verify.rule.program;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.Update;
import hearsay.engine.rule.CustomRule;
import hearsay.engine.rule.RuleFault;
import hearsay.engine.rule.RuleFault.Kind;
import hearsay.verify.rule.Call;
import hearsay.verify.rule.Meaning;
import hearsay.verify.rule.Subject;
import hearsay.verify.rule.Value;
import hearsay.verify.rule.program.ChildProcess.Line;
import hearsay.verify.rule.program.ChildProcess.NoLine;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// A user's rule, running in a child process. Thread-safe. Results and faults are cached per call.
///
/// The functions throw [RuleFault]. An error in one call leaves the program alive. After a timeout,
/// an exit or a reply that is not JSON, the program is dead, and every call that is not cached
/// fails at once with the same fault. An interrupted caller gets [Kind#STOPPED] and harms nothing.
public final class RuleProgram implements Subject<ProgramState>, AutoCloseable {
  /// The processor time that one call of a rule file may take.
  public static final Duration CALL_LIMIT = Duration.ofSeconds(2);

  /// How many times the call limit any program may compute without a reply. A runner's own limits
  /// are lower, so that the runner, which knows the line, reports first.
  private static final int SILENCE_FACTOR = 7;

  /// The caches are emptied between batches when they reach this size.
  private static final int MAX_CACHED_CALLS = 300_000;

  /// A command's program need not check its own results, so one call in this many is sent twice.
  private static final int REPEAT_INTERVAL = 16;

  /// Each of a command's first calls is sent twice, so that the story of a fault is short.
  private static final int REPEATED_AT_FIRST = 2_000;

  private final RuleSource source;
  private final ChildProcess child;
  private final @Nullable String interpreter;
  private final Optional<ChosenClass> chosenClass;
  private final Duration silenceLimit;
  private final Meaning meaning;
  private final Faults faults;
  private final StateTable states;

  /// Guards the fields below, and the order of requests and replies.
  private final ReentrantLock lock = new ReentrantLock();

  private final Deque<Call<ProgramState>> unanswered = new ArrayDeque<>();
  private final Map<Call<ProgramState>, ProgramState> results = new LinkedHashMap<>();
  private final Map<Call<ProgramState>, RuleFault> failures = new HashMap<>();
  private long sent;
  private volatile @Nullable ProgramState empty;
  private volatile @Nullable String lookAlikeClass;
  private volatile @Nullable String sharedClass;
  private volatile @Nullable RuleFault death;
  private volatile boolean hasDiedInCall;

  private RuleProgram(
      RuleSource source,
      Launcher.Started started,
      Duration silenceLimit,
      Meaning meaning,
      Reply hello) {
    chosenClass = source.command() == null ? ChosenClass.in(hello) : Optional.empty();
    this.source = source;
    child = started.child();
    interpreter = started.interpreter();
    this.silenceLimit = silenceLimit;
    this.meaning = meaning;
    faults = new Faults(source.name());
    states = new StateTable(meaning.isCart(), faults);
  }

  /// Starts the program and waits until it has loaded the rule.
  ///
  /// @throws RuleFault if the rule cannot be loaded
  public static RuleProgram start(RuleSource source) {
    return start(source, CALL_LIMIT);
  }

  /// Starts the program with another time limit than [#CALL_LIMIT].
  public static RuleProgram start(RuleSource source, Duration callLimit) {
    return start(source, callLimit, Requests.hello());
  }

  /// Starts the program for a caller that compares states with [#areEqual]. A search makes too many
  /// states for a runner to try a hand-written equality on every pair.
  public static RuleProgram startForSearch(RuleSource source) {
    return start(
        source,
        CALL_LIMIT,
        source.command() == null ? Requests.helloForSearch() : Requests.hello());
  }

  private static RuleProgram start(RuleSource source, Duration callLimit, byte[] hello) {
    var faults = new Faults(source.name());
    var silenceLimit = callLimit.multipliedBy(SILENCE_FACTOR);
    ChildProcess child = null;
    RuleProgram program = null;
    try {
      var started = Launcher.start(source, callLimit);
      child = started.child();
      child.send(hello);
      var line = nextLine(child, silenceLimit, faults);
      program =
          new RuleProgram(
              source, started, silenceLimit, meaning(line, faults), parse(line, faults));
      return program;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw faults.stopped();
    } finally {
      if (program == null && child != null) {
        child.close();
      }
    }
  }

  public String name() {
    return faults.name();
  }

  /// Returns [Meaning#CART] or [Meaning#COUNTER].
  @Override
  public Meaning meaning() {
    return meaning;
  }

  /// Returns what runs a rule file, such as `Python 3.12.1`, or nothing for a command.
  public Optional<String> interpreter() {
    return Optional.ofNullable(interpreter);
  }

  /// Returns the class whose methods are the rule's functions, if there is one.
  public Optional<ChosenClass> chosenClass() {
    return chosenClass;
  }

  /// Returns the cached calls with their results, oldest first.
  public Map<Call<ProgramState>, ProgramState> results() {
    acquire();
    try {
      return new LinkedHashMap<>(results);
    } finally {
      lock.unlock();
    }
  }

  /// Returns the rule for the nodes of one cluster.
  public CustomRule live() {
    return new LiveRule(this, states, faults);
  }

  /// Whether the program can still answer. Does not block.
  public boolean isAlive() {
    return death == null && child.isAlive();
  }

  /// Returns the processor time that the program's running processes have used. Does not block.
  public Duration processorTime() {
    return child.processorTime();
  }

  @Override
  public boolean isAnswering() {
    return !hasDiedInCall;
  }

  /// Returns the first call's result ever after, even if [#handleStates] has emptied the caches.
  @Override
  public ProgramState empty() {
    var state = Objects.requireNonNullElseGet(empty, () -> call(new Call.Empty<>()));
    empty = state;
    return state;
  }

  @Override
  public ProgramState apply(ProgramState state, Update update) {
    return call(new Call.Apply<>(state, update));
  }

  @Override
  public ProgramState merge(ProgramState own, ProgramState other) {
    return call(new Call.Merge<>(own, other));
  }

  @Override
  public Value value(ProgramState state) {
    return state.value();
  }

  @Override
  public String text(ProgramState state) {
    return state.text();
  }

  @Override
  public String content(ProgramState state) {
    return state.content();
  }

  @Override
  public boolean isValueInText() {
    return false;
  }

  @Override
  public Object key(ProgramState state) {
    return state.key();
  }

  private ProgramState call(Call<ProgramState> call) {
    acquire();
    try {
      if (!unanswered.isEmpty() || !results.containsKey(call)) {
        exchange(List.of(call));
      }
      var result = results.get(call);
      if (result == null) {
        throw Objects.requireNonNull(failures.getOrDefault(call, death));
      }
      return result;
    } finally {
      lock.unlock();
    }
  }

  /// Whether the rule regards two states as equal. If their keys differ, a runner asks the rule's
  /// own equality, and an exception there counts as no.
  ///
  /// @throws RuleFault only if the caller is interrupted, which ends the program
  @Override
  public boolean areEqual(ProgramState one, ProgramState other) {
    if (one.isEqualTo(other) || source.command() != null || !one.value().equals(other.value())) {
      return one.isEqualTo(other);
    }
    acquire();
    try {
      receive();
      return death == null
          && ask(Requests.equal(one, other), new Call.Merge<>(one, other))
              .filter(reply -> reply.isTrue("equal"))
              .isPresent();
    } finally {
      lock.unlock();
    }
  }

  /// Tells a runner how to pass states from now on, and forgets the results of earlier calls. A
  /// runner that has made copies must not be told. A command's program handles its states itself.
  ///
  /// @throws RuleFault only if the caller is interrupted, which ends the program
  public void handleStates(Handling handling) {
    acquire();
    try {
      receive();
      if (death == null && source.command() == null) {
        results.clear();
        failures.clear();
        lookAlikeClass = null;
        sharedClass = null;
        var _ = ask(Requests.handle(handling), new Call.Empty<>());
      }
    } finally {
      lock.unlock();
    }
  }

  /// Returns the name of a class without equality, if the latest state since [#handleStates] holds
  /// two of its objects that look alike in its sets or as keys.
  public Optional<String> lookAlikeClass() {
    return Optional.ofNullable(lookAlikeClass);
  }

  /// Returns the name of a class whose objects [Handling#SHARED] has shared since [#handleStates].
  public Optional<String> sharedClass() {
    return Optional.ofNullable(sharedClass);
  }

  /// Sends a request that only a runner understands. Returns nothing if it fails.
  private Optional<Reply> ask(byte[] request, Call<ProgramState> blamed) {
    child.send(request);
    Reply reply = null;
    try {
      reply = parse(nextLine(child, silenceLimit, faults), faults);
      return Optional.of(withoutError(reply, faults));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      child.close(); // or the next call would get this reply
      death = faults.stopped();
      throw faults.stopped();
    } catch (RuleFault fault) {
      if (reply == null || isFatal(fault, reply)) {
        die(blamed, fault);
      }
      return Optional.empty();
    }
  }

  /// Makes the calls in one batch, which is much faster than making them one by one, and caches
  /// their results and faults.
  ///
  /// @throws RuleFault only if the caller is interrupted
  @Override
  public void prefetch(List<? extends Call<ProgramState>> calls) {
    acquire();
    try {
      exchange(calls);
    } finally {
      lock.unlock();
    }
  }

  /// Kills the program, which ends any call that is waiting. Any thread may call this method.
  @Override
  public void close() {
    child.close();
  }

  private void acquire() {
    try {
      lock.lockInterruptibly();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw faults.stopped();
    }
  }

  private void exchange(List<? extends Call<ProgramState>> calls) {
    receive(); // what an interrupted caller left behind
    if (death != null) {
      return;
    }
    if (results.size() + failures.size() >= MAX_CACHED_CALLS) {
      results.clear();
      failures.clear();
    }
    for (var call : new LinkedHashSet<>(calls)) {
      if (!results.containsKey(call) && !failures.containsKey(call)) {
        unanswered.add(call);
        sent++;
        if (source.command() != null
            && (sent <= REPEATED_AT_FIRST || sent % REPEAT_INTERVAL == 0)) {
          unanswered.add(call);
        }
      }
    }
    if (!unanswered.isEmpty()) {
      child.send(Requests.of(unanswered));
      receive();
    }
  }

  private void receive() {
    try {
      while (!unanswered.isEmpty()) {
        var line = nextLine(child, silenceLimit, faults);
        record(unanswered.element(), parse(line, faults), line);
        unanswered.remove();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw faults.stopped();
    } catch (RuleFault fault) {
      die(unanswered.element(), fault);
    }
  }

  private void die(Call<ProgramState> call, RuleFault fault) {
    hasDiedInCall = true;
    results.remove(call);
    death = fault;
    unanswered.clear();
    child.close();
  }

  /// Caches a call's result or fault, and throws the fault if the program cannot go on.
  private void record(Call<ProgramState> call, Reply reply, String line) {
    if (states.isFull()) {
      throw faults.of(Kind.TOO_LARGE, Detail.of("rule.full"));
    }
    try {
      var state = states.read(withoutError(reply, faults), line);
      if (source.command() == null) {
        lookAlikeClass = reply.text("twins");
        sharedClass = sharedClass == null ? reply.text("shared") : sharedClass;
      }
      var earlier = failures.containsKey(call) ? null : results.putIfAbsent(call, state);
      if (earlier != null && !earlier.isEqualTo(state)) {
        throw faults.unrepeatable(earlier.text(), state.text(), call instanceof Call.Apply);
      }
    } catch (RuleFault fault) {
      if (isFatal(fault, reply)) {
        throw fault;
      }
      results.remove(call);
      failures.putIfAbsent(call, fault);
    }
  }

  /// Running out of memory counts, because it is slow and would recur throughout a batch.
  private static boolean isFatal(RuleFault fault, Reply reply) {
    return fault.kind() == Kind.TIMEOUT
        || fault.kind() == Kind.EXIT
        || fault.kind() == Kind.PROTOCOL
        || "memory".equals(reply.text("error"));
  }

  private static Meaning meaning(String line, Faults faults) {
    return switch (withoutError(parse(line, faults), faults).text("type")) {
      case "cart" -> Meaning.CART;
      case "counter" -> Meaning.COUNTER;
      case null, default -> throw faults.badReply(Detail.of("rule.reply.field", "type"), line);
    };
  }

  private static Reply parse(String line, Faults faults) {
    return Reply.parse(line).orElseThrow(() -> faults.badReply(Detail.of("rule.reply.json"), line));
  }

  private static Reply withoutError(Reply reply, Faults faults) {
    var error = reply.text("error");
    if (error != null) {
      throw faults.reported(error, reply);
    }
    return reply;
  }

  private static String nextLine(ChildProcess child, Duration limit, Faults faults)
      throws InterruptedException {
    return switch (child.next(limit)) {
      case Line(var text) -> text;
      case NoLine.CLOSED -> throw faults.stopped();
      case NoLine.ENDED -> throw faults.ended(child.exitCode(), child.errors());
      case NoLine.SILENT ->
          throw faults.of(Kind.TIMEOUT, Detail.of("rule.silent", limit.toSeconds()));
      case NoLine.TOO_LONG ->
          throw faults.of(
              Kind.TOO_LARGE, Detail.of("rule.reply.long", ChildProcess.MAX_LINE_BYTES));
    };
  }
}
