package hearsay.ui.model.lesson;

import hearsay.base.concurrent.SerialExecutor;
import hearsay.teach.vote.Ballot;
import hearsay.teach.vote.LocalAddresses;
import hearsay.teach.vote.VoteServer;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/// Starts and stops the server for phone voting, on request and in the background. Application
/// thread only.
final class PhonePage {
  /// The result of starting the vote server. `server` is empty if there is no network.
  private record Opened(PhoneAccess access, Optional<VoteServer> server) {}

  private final SerialExecutor sockets = new SerialExecutor("hearsay-vote");
  private final ReadOnlyObjectWrapper<PhoneAccess> access =
      new ReadOnlyObjectWrapper<>(PhoneAccess.OFF);
  private @Nullable CompletableFuture<Opened> opening;
  private @Nullable VoteServer server;
  private @Nullable InetAddress host;

  /// Makes `address` the only address on which later servers may listen.
  void useHost(InetAddress address) {
    host = address;
  }

  ReadOnlyObjectProperty<PhoneAccess> accessProperty() {
    return access.getReadOnlyProperty();
  }

  /// Opens a voting round, starting the server if needed. If `at` is null or unavailable, the
  /// server uses the default local address.
  void open(@Nullable InetAddress at, Ballot paper) {
    if (server != null
        && access.get() instanceof PhoneAccess.Open open
        && (at == null || at.equals(open.at()))) {
      server.open(paper);
      return;
    }
    close();
    access.set(new PhoneAccess.Opening());
    var named = host;
    opening = sockets.submit(() -> start(named, at, paper));
  }

  private static Opened start(@Nullable InetAddress host, @Nullable InetAddress at, Ballot paper)
      throws IOException {
    var choices = host == null ? LocalAddresses.find() : List.of(host);
    if (choices.isEmpty()) {
      return new Opened(new PhoneAccess.NoNetwork(), Optional.empty());
    }
    var chosen = at != null && choices.contains(at) ? at : choices.getFirst();
    var started = VoteServer.start(chosen, paper);
    var omitted =
        host == null ? LocalAddresses.omittedRoute(choices) : Optional.<InetAddress>empty();
    var open = new PhoneAccess.Open(started.url(), chosen, choices, omitted);
    return new Opened(open, Optional.of(started));
  }

  void closeRound() {
    if (opening != null) {
      close(); // the round ended before the server started
    } else if (server != null) {
      server.closeRound();
    }
  }

  /// The latest round's votes per option; empty if the server is not running.
  List<Integer> votes() {
    return server == null ? List.of() : server.votes();
  }

  /// The number of votes rejected in the latest round because too many came from one address.
  int refused() {
    return server == null ? 0 : server.refused();
  }

  void close() {
    stop();
    access.set(PhoneAccess.OFF);
  }

  /// Stops the server at exit. This method notifies no views, so any thread may call it.
  void stop() {
    var unfinished = opening;
    var old = server;
    if (unfinished == null && old == null) {
      return;
    }
    opening = null;
    server = null;
    if (old != null) {
      old.closeRound();
    }
    // Runs after any pending start, and before the next server binds the same port.
    var _ =
        sockets.submit(() -> {
          if (unfinished != null) {
            unfinished.join().server().ifPresent(VoteServer::close);
          }
          if (old != null) {
            old.close();
          }
          return PhoneAccess.OFF;
        });
  }

  void onFrame() {
    var present = opening;
    if (present == null || !present.isDone()) {
      return;
    }
    opening = null;
    if (present.isCompletedExceptionally()) {
      access.set(new PhoneAccess.Failed(String.valueOf(present.exceptionNow().getMessage())));
    } else {
      server = present.resultNow().server().orElse(null);
      access.set(present.resultNow().access());
    }
  }
}
