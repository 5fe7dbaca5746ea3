package hearsay.ui.model.editor;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.clock.Pace;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.Step;
import hearsay.story.CommandParser;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the editor writes for clicks that do not wait for the gossip, and for timeouts.
class ClickTimingTest {
  private final Author author = new Author();

  ClickTimingTest() throws IOException {}

  @AfterEach
  void close() {
    author.close();
  }

  /// Takes steps, presses *Next*, and waits for numbers of message delays.
  private void click(String actions) {
    author.act(() -> author.model.pace().change(Pace.LECTURE_HOP_NANOS));
    for (var action : actions.split(", ", -1)) {
      if (action.equals("Next")) {
        author.model.steps().next();
      } else if (Character.isDigit(action.charAt(0))) {
        ClickedDemo.idle(author, Double.parseDouble(action));
      } else {
        author.model.gate().take((Step) CommandParser.parse(action));
      }
      author.lab.until(() -> !author.model.isBusy());
    }
  }

  private List<String> written() {
    author.editor.open();
    author.lab.pulse();
    return author.text().lines().dropWhile(it -> !it.equals("show graph")).skip(1).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          add 1 at n1, 3, crash n1 | n1+1; crash n1
          add 1 at n1, 0.5, crash n1 | n1+1; after 0 arrivals crash n1
          add 1 at n1, 0.5, add 1 at n2 | n1+1; meanwhile n2+1
          add 1 at n1, 0.5, add 1 at n1, 0.2, add 1 at n1 | n1+1; n1+1; n1+1
          add 1 at n1, 0.2, add 1 at n1, 0.2, isolate n1 | n1+1; after 0 arrivals n1+1; after 0 arrivals isolate n1
          cut n1-n3, 9, add 1 at n1, 1.5, crash n2 | cut n1-n3; n1+1; after 1 arrival crash n2
          consistency majority, isolate n3, add 1 at n3, Next, heal all | isolate n3; n3+1; timeout; heal everything
          consistency majority, isolate n3, add 1 at n3, 20, heal all | isolate n3; n3+1; timeout; heal everything
          consistency majority, isolate n3, add 1 at n3, 5, heal all | isolate n3; n3+1; at once heal everything
          consistency majority, isolate n3, add 1 at n3, 10, add 1 at n3, 20 | isolate n3; n3+1; at once n3+1; timeout; meanwhile timeout
          consistency majority, isolate n3, add 1 at n3, 2, crash n3, 20 | isolate n3; n3+1; at once crash n3
          """)
  void clicksAreWrittenWithTheirTiming(String actions, String story) {
    click(actions);

    assertThat(String.join("; ", written())).isEqualTo(story);
  }

  @Test
  void writeTimesOutIsRetriedAndCountsTwice() {
    click("consistency majority, isolate n3, add 1 at n3, Next, add 1 at n3, Next, heal all, 9");
    var _ = written();
    var story = author.text();
    author.editor.forgetEdits();
    author.play(story);

    var statuses =
        List.of(1, 2, 3, 4, 5).stream()
            .map(_ -> {
              author.model.steps().next();
              ClickedDemo.idle(author, 40);
              return author
                  .lab
                  .now()
                  .requests()
                  .latest("n3")
                  .map(ClientRequest::status)
                  .orElse(null);
            })
            .toList();
    author.next();

    assertThat(statuses)
        .containsExactly(
            null,
            ClientRequest.Status.WAITING,
            ClientRequest.Status.UNKNOWN,
            ClientRequest.Status.WAITING,
            ClientRequest.Status.UNKNOWN);
    assertThat(author.lab.value("n1")).isEqualTo(2);
  }

  @Test
  void nextLetsARequestTimeOutInManualMode() {
    author.act(() -> author.model.choice().consistency().set(Consistency.MAJORITY));

    click("manual on, isolate n3, read at n3, Next");

    assertThat(author.lab.now().requests().failedReads()).isEqualTo(1);
  }
}
