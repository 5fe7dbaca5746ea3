package hearsay.teach.vote;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class EmbeddedRoundTest {
  private static final Pattern EMBEDDED = Pattern.compile("application/json\">(.*?)</script>");

  @Test
  void pageContainsTheCurrentQuestionAsText() throws IOException {
    var question = "Is </script><!-- $1 \\ text?";
    var options = List.of("Yes", "No");
    try (var server =
        VoteServer.start(InetAddress.getLoopbackAddress(), new Ballot("en", "First?", options))) {
      server.open(new Ballot("en", question, options));

      var connection = server.url().toURL().openConnection(Proxy.NO_PROXY);
      try (var body = connection.getInputStream()) {
        var embedded = EMBEDDED.matcher(new String(body.readAllBytes(), UTF_8));

        assertThat(embedded.find()).isTrue();
        var round = JsonMapper.shared().readTree(embedded.group(1));
        assertThat(round.path("question").asString()).isEqualTo(question);
        assertThat(connection.getHeaderFields().get("Cache-Control")).containsExactly("no-store");
      }
    }
  }
}
