package hearsay.journal.importer;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.export.TextFormat;
import hearsay.journal.file.Recording;
import hearsay.journal.spacetime.EventLabels;
import hearsay.journal.spacetime.Labels;
import hearsay.journal.spacetime.RunEvents;
import hearsay.story.Stories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Opens Hearsay's own JSON Lines export again.
class OwnExportTest {
  private static final String STORY = "n1+1 n1>m1 m1>n2 n2>m2 m2>n1";

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '/',
      textBlock =
          """
          pn         / names P Q; P=a P+10>m1=b m1>Q=c Q>m2 P:restart m2>P m2>P Q>m3
          pn         / nodes 3; log on; manual off; n1+1; split n1 | n2 n3; n2-2; heal everything
          pn         / nodes 3; manual off; consistency majority; n1+1; read at n2; crash n3; join
          versioned  / n1+1 n2+1 n2+1 n1>n2 n2>n1
          lww        / n1+milk@9 n2+eggs@4 n1>n2 n2>n1
          siblings   / n1+milk>m1 n2+eggs m1>n2 n2=x
          or-set     / n1+milk>m1 m1>n2 n2-milk>m2; drop m2 to n1
          operations / n1+10>m1 m1>n2 n1-1>m2 n2-2>m3 m3>n3 m2>n3 m1>n3 m1>n3
          """)
  @Tag("long")
  void aWholeRunHasTheLabelsAndNamesOfItsRecording(String rule, String story) throws Exception {
    var journal = Stories.record(Rule.parse(rule).orElseThrow(), story).journal();

    var opened = open(export(journal));

    assertThat(opened.warnings()).isEmpty();
    assertThat(names(opened.journal())).isEqualTo(names(journal));
    for (var kind : EventLabels.values()) {
      assertThat(Labels.ofEvents(opened.journal(), kind)).isEqualTo(Labels.ofEvents(journal, kind));
      assertThat(Labels.ofArrows(opened.journal(), kind)).isEqualTo(Labels.ofArrows(journal, kind));
    }
  }

  @Test
  void aByteOrderMarkAndWindowsLineEndsChangeNothing() throws Exception {
    var journal = Stories.record(Rule.PN, STORY).journal();

    var opened = open("\uFEFF" + export(journal).replace("\n", "\r\n") + "\r\n");

    assertThat(opened.warnings()).isEmpty();
    assertThat(Labels.ofArrows(opened.journal(), EventLabels.NONE)).containsExactly("m1", "m2");
  }

  @Test
  void aFilteredExportOpensAsATraceWithAWarningAndGainsNoEvents() throws Exception {
    var journal = Stories.record(Rule.PN, STORY).journal();
    var filtered =
        export(journal)
            .lines()
            .filter(it -> !it.contains("Moved"))
            .collect(Collectors.joining("\n"));

    var opened = open(filtered);

    assertThat(opened.warnings()).contains(Texts.of(JsonTrace.class).get("trace.partial_export"));
    assertThat(Labels.ofEvents(opened.journal(), EventLabels.VECTOR))
        .isEqualTo(Labels.ofEvents(journal, EventLabels.VECTOR));
  }

  @Test
  void aLastLineThatIsCutOffIsReported() throws Exception {
    var text = export(Stories.record(Rule.PN, STORY).journal());

    assertThat(open(text.substring(0, text.length() - 9)).warnings())
        .contains(Texts.of(JsonTrace.class).get("trace.partial_export"));
  }

  @Test
  void anExportedTraceKeepsItsClocksAndMessageNames() throws Exception {
    var trace =
        open("""
        {"time":1,"node":"a","event":"paid"}
        {"time":2,"node":"a","event":"send","to":"b","text":"order"}
        {"time":3,"node":"b","event":"receive","from":"a"}
        """)
            .journal();

    var opened = open(export(trace));

    assertThat(opened.warnings()).isEmpty();
    assertThat(Labels.ofEvents(opened.journal(), EventLabels.VECTOR))
        .containsExactly("(1, 0)", "(2, 0)", "(2, 1)");
    assertThat(Labels.ofArrows(opened.journal(), EventLabels.NONE)).containsExactly("order");
  }

  private static List<String> names(Journal journal) {
    var run = RunEvents.of(journal, journal.end());
    return run.events().stream()
        .map(it -> run.index().title(it.event().node()) + "=" + it.event().name())
        .toList();
  }

  private static String export(Journal journal) throws IOException {
    var text = new StringBuilder();
    TextFormat.JSONL.write(journal, 0, journal.end(), text, _ -> {});
    return text.toString();
  }

  private Recording open(String text) throws Exception {
    return RecordingLoader.read(Files.writeString(directory.resolve("run.jsonl"), text), _ -> {});
  }
}
