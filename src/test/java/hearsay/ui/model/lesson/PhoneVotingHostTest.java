package hearsay.ui.model.lesson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.teach.vote.Ballot;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class PhoneVotingHostTest {
  @Test
  void namedHostIsTheOnlyAddressOffered() {
    var host = InetAddress.ofLiteral("127.0.0.1");
    var page = new PhonePage();
    page.useHost(host);
    try {
      page.open(null, new Ballot("en", "Which?", List.of("1", "2")));
      await()
          .pollInSameThread()
          .until(() -> {
            page.onFrame();
            return !(page.accessProperty().get() instanceof PhoneAccess.Opening);
          });

      assertThat(page.accessProperty().get())
          .isInstanceOfSatisfying(
              PhoneAccess.Open.class,
              open -> {
                assertThat(open.url()).hasHost("127.0.0.1");
                assertThat(open.choices()).containsExactly(host);
                assertThat(open.omittedRoute()).isEmpty();
              });
    } finally {
      page.close();
    }
  }
}
