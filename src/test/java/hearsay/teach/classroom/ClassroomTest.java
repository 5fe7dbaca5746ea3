package hearsay.teach.classroom;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.CLASSROOM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import hearsay.engine.net.http.Call;
import hearsay.engine.net.http.CallResult;
import hearsay.engine.net.http.HttpCaller;
import hearsay.engine.net.http.Json;
import hearsay.engine.net.tls.CertificateAuthority;
import hearsay.engine.net.tls.TrustOnFirstUse;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A class over real sockets, and those who would like to be in it.
class ClassroomTest {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final InetAddress HOST = InetAddress.ofLiteral("127.0.0.1");

  private final List<AutoCloseable> open = new ArrayList<>();
  private final ExecutorService tasks = Executors.newVirtualThreadPerTaskExecutor();

  @AfterEach
  void closeAll() throws Exception {
    for (var each : open.reversed()) {
      each.close();
    }
    tasks.shutdownNow();
  }

  private Classroom classroom(int size) throws IOException {
    var classroom = Classroom.open(HOST, size);
    open.add(classroom);
    return classroom;
  }

  private ClassroomClient join(Classroom classroom, String name) throws Exception {
    var seat = ClassroomClient.join(ClassCode.parse(classroom.code()), name, line -> {});
    open.add(seat);
    return seat;
  }

  @Test
  @Tag("long")
  void whoHasTheCodeGetsACertificateForHisAddressAndANameOfHisOwn() throws Exception {
    var classroom = classroom(3);

    var ada = join(classroom, "Ada");
    var other = join(classroom, "ada");

    assertThat(ada.name()).isEqualTo("Ada");
    assertThat(other.name()).isEqualTo("ada 2");
    assertThat(classroom.count()).isEqualTo(2);
    assertThat(ada.identity().names().covers("127.0.0.1", true)).isTrue();
    assertThat(classroom.identity().trusts(ada.identity().names())).isTrue();
    assertThat(ada.discovery().getPort()).isEqualTo(classroom.discoveryPort());
  }

  @Test
  @Tag("long")
  void classIsFullAndClosedAndHasRoomAgainWhenSomebodyLeaves() throws Exception {
    var classroom = classroom(1);
    var ada = join(classroom, "Ada");

    assertThatIOException()
        .isThrownBy(() -> join(classroom, "Ben"))
        .withMessage(CLASSROOM.text("refused.full", 1));
    ada.close();
    var ben = join(classroom, "Ben");
    classroom.setOpen(false);
    assertThatIOException()
        .isThrownBy(() -> join(classroom, "Eve"))
        .withMessageContaining(CLASSROOM.text("refused.closed"));

    assertThat(classroom.identity().trusts(ada.identity().names())).isFalse();
    assertThat(classroom.identity().trusts(ben.identity().names())).isTrue();
  }

  @Test
  @Tag("long")
  void whoIsRemovedIsToldAndBelievedByNobody() throws Exception {
    var classroom = classroom(5);
    var ada = join(classroom, "Ada");
    var eve = join(classroom, "Eve");

    classroom.remove(HOST, "Eve");

    assertThat(classroom.identity().trusts(eve.identity().names())).isFalse();
    await().atMost(LIMIT).until(() -> eve.problem().contains(CLASSROOM.text("refused.removed")));
    await().atMost(LIMIT).until(() -> !ada.identity().trusts(eve.identity().names()));
    assertThat(ada.problem()).isEmpty();
    assertThat(ada.identity().trusts(classroom.identity().names())).isTrue();
  }

  @Test
  @Tag("long")
  void codeOfAnotherClassOpensNoDoor() throws Exception {
    var classroom = classroom(5);
    var code = ClassCode.parse(classroom.code());
    var wrong = new ClassCode(code.host(), code.port(), code.secret() ^ 1);

    assertThatIOException()
        .isThrownBy(() -> ClassroomClient.join(wrong, "Eve", line -> {}))
        .withMessageContaining(CLASSROOM.text("refused.other_class"));

    assertThat(classroom.count()).isZero();
  }

  @Test
  @Tag("long")
  void laptopThatReachesNobodyIsToldOfNetworksThatKeepLaptopsApart() throws Exception {
    var code = ClassCode.parse(classroom(1).code());
    closeAll();

    assertThatIOException()
        .isThrownBy(() -> ClassroomClient.join(code, "Ada", line -> {}))
        .withMessageMatching(CLASSROOM.pattern("silent", ANY, ANY));
  }

  /// What a program of a stranger could send.
  private CallResult.Received send(Classroom classroom, String key, String name, String proof)
      throws Exception {
    var code = ClassCode.parse(classroom.code());
    var caller = new HttpCaller(tasks, new TrustOnFirstUse().identity());
    var url = URI.create("https://127.0.0.1:%d/join".formatted(code.port()));
    var body = Json.object().put("key", key).put("name", name).put("proof", proof);
    var answer = caller.send(Call.post(url, body).withTimeout(LIMIT));
    assertThat(answer).isInstanceOf(CallResult.Received.class);
    return (CallResult.Received) answer;
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }

  @Test
  @Tag("long")
  void replaysWrongProofsAndBadNamesFillNoSeat() throws Exception {
    var classroom = classroom(5);
    var code = ClassCode.parse(classroom.code());
    var serverKey = new FirstContactWith(code).serverKey();
    var proof = new CodeProof(code.secret(), serverKey);
    var key = CertificateAuthority.newKeyPair().getPublic().getEncoded();
    var otherKey = CertificateAuthority.newKeyPair().getPublic().getEncoded();
    var right = base64(proof.sign(key, "Eve"));

    assertThat(send(classroom, base64(otherKey), "Eve", right).status()).isEqualTo(403);
    assertThat(send(classroom, base64(key), "Ada", right).status()).isEqualTo(403);
    assertThat(send(classroom, base64(key), "Eve", "").status()).isEqualTo(403);
    assertThat(send(classroom, "?", "Eve", right).status()).isEqualTo(400);
    var steering = "\u001b[2J";
    assertThat(send(classroom, base64(key), steering, base64(proof.sign(key, steering))).status())
        .isEqualTo(400);
    var noKey = new byte[] {1, 2, 3};
    assertThat(send(classroom, base64(noKey), "Eve", base64(proof.sign(noKey, "Eve"))).status())
        .isEqualTo(400);
    assertThat(classroom.count()).isZero();

    for (var i = 0; i < 5; i++) {
      assertThat(send(classroom, base64(key), "Eve", right).status()).isEqualTo(200);
    }
    assertThat(classroom.count()).as("seats of one key").isEqualTo(1);
  }

  /// Looks who answers, as a laptop does.
  private final class FirstContactWith {
    private final TrustOnFirstUse contact = new TrustOnFirstUse();

    FirstContactWith(ClassCode code) throws InterruptedException {
      var url = URI.create("https://127.0.0.1:%d/health".formatted(code.port()));
      new HttpCaller(tasks, contact.identity()).send(Call.get(url).withTimeout(LIMIT));
    }

    byte[] serverKey() {
      return contact.serverKey();
    }
  }

  @Test
  void serialNumbersBeyondTheRollAreOfThoseWhoCameSince() {
    var members = new Roster.Members(7, Set.of(2L, 7L));

    assertThat(List.of(1L, 2L, 7L, 8L).stream().map(BigInteger::valueOf).map(members::test))
        .containsExactly(false, true, true, true);
  }
}
