package hearsay.teach.vote;

import static hearsay.base.text.Wording.VOTE;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Three browsers vote on the real page.
@Tag("long")
class VotePageTest {
  private static final String CHOSEN =
      "[...document.querySelectorAll('[aria-pressed=true] b')].map(b => b.textContent)";
  private static final String STATUS = "document.getElementById('status').textContent";
  private static final String QUESTION = "document.getElementById('question').textContent";

  private final List<Phone> phones = new ArrayList<>();
  private VoteServer server;

  @BeforeEach
  void start() throws IOException, InterruptedException {
    var browser = Phone.browser();
    assumeTrue(browser.isPresent(), "no Chromium on the path: nobody to look at the page");
    var paper = new Ballot("en", "What will <i>all</i> say?", List.of("5", "8", "13"));
    server = VoteServer.start(InetAddress.getLoopbackAddress(), paper);
    for (var i = 0; i < 3; i++) {
      phones.add(new Phone(browser.get(), server.url()));
    }
  }

  @AfterEach
  void stop() {
    phones.forEach(Phone::close);
    if (server != null) {
      server.close();
    }
  }

  private void awaitVotes(Integer... votes) {
    await().atMost(Duration.ofSeconds(60)).until(() -> server.votes().equals(List.of(votes)));
  }

  @Test
  void threePhonesVoteChangeTheirMindAndVoteAgain() throws InterruptedException {
    phones.get(0).taps(0);
    phones.get(1).taps(1);
    phones.get(2).taps(1);
    awaitVotes(1, 2, 0);

    phones.get(0).taps(2);
    awaitVotes(0, 2, 1);
    phones.get(0).awaits(CHOSEN, "C");
    phones.get(0).reloads();
    phones.get(0).awaits(CHOSEN, "C");
    phones.get(0).awaits(QUESTION, "What will <i>all</i> say?");

    server.closeRound();
    for (var phone : phones) {
      phone.awaits(STATUS, VOTE.text("closed"));
      phone.awaits("document.querySelectorAll('button:enabled').length", "0");
    }

    server.open(new Ballot("de", "Und jetzt?", List.of("5", "8")));
    for (var phone : phones) {
      phone.awaits(QUESTION, "Und jetzt?");
      phone.awaits(CHOSEN, "");
      phone.taps(1);
    }
    awaitVotes(0, 3);

    server.close();
    phones
        .get(0)
        .awaits(
            STATUS,
            ResourceBundle.getBundle("hearsay.teach.vote.page", Locale.GERMAN).getString("closed"));
  }
}
