package hearsay.teach.vote;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocalAddressesTest {
  @ParameterizedTest
  @CsvSource({
    "100.64.0.7, true",
    "203.0.113.7, true",
    "172.17.0.1, false",
    "127.0.0.1, false",
    "0.0.0.0, false"
  })
  void reportsAMainAddressThatIsNotOffered(String route, boolean isReported) {
    var choices = List.of(InetAddress.ofLiteral("172.17.0.1"));
    assertThat(LocalAddresses.omittedRoute(choices, InetAddress.ofLiteral(route)).isPresent())
        .isEqualTo(isReported);
  }
}
