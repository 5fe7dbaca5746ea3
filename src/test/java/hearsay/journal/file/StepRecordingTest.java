package hearsay.journal.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.steps.StepLog;
import hearsay.journal.steps.TakenStep;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StepRecordingTest {
  private static Journal journal(Step step) {
    return SessionFixtures.journal(
        new JournalEvent.ClusterStarted(Rule.PN, "mesh", 0, 1, false),
        new JournalEvent.Stepped(step, 1));
  }

  /// Reads a recording whose third line holds this event, written with single quotation marks.
  private static Recording read(String event) throws Exception {
    var lines =
        new ArrayList<>(SessionFixtures.lines(SessionFixtures.of(journal(new Step.Crash("n1")))));
    var line = lines.get(2);
    lines.set(
        2, line.substring(0, line.indexOf("\"event\":") + 8) + event.replace('\'', '"') + "}");
    return SessionFixtures.read(lines);
  }

  private static String stepped(String step) {
    return "{'type':'Stepped','begin':1,'step':{" + step + "}}";
  }

  static void assertRefused(String event) {
    var where = Texts.of(RecordingException.class).get("line", "3", "");
    assertThatThrownBy(() -> read(event))
        .isInstanceOf(RecordingException.class)
        .hasMessageStartingWith(where.strip());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'type':'Operate','node':'n1','operation':-1",
        "'type':'Together','operations':{'n1':1}",
        "'type':'Update','node':'n1','operation':1,'message':'m1','to':['n2']",
        "'type':'Send','node':'n1','message':'m1','to':[]",
        "'type':'Merge','from':'n1','to':'n2','number':1",
        "'type':'Join','count':2,'added':['n4','n5']",
        "'type':'Leave','nodes':['n4']",
        "'type':'Isolate','node':'[::1]:4000'",
        "'type':'Lose','loss':1,'links':[]",
        "'type':'SetClock','node':'n1','offsetMillis':-86400000",
        "'type':'Round'"
      })
  void possibleStepIsRead(String step) throws Exception {
    assertThat(StepLog.of(read(stepped(step)).journal())).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'type':'Operate','node':'n1','operation':'+milk'",
        "'type':'Together','operations':{'n1':1,'n2':'+milk'}",
        "'type':'Together','operations':{}",
        "'type':'Update','node':'n1','operation':1,'message':'m1'",
        "'type':'Update','node':'n1','operation':1,'message':'m1','to':['n\\u001b2']",
        "'type':'Send','node':'n1','message':'m1'",
        "'type':'Drop','message':'m\\n1','to':'n1'",
        "'type':'Merge','from':'n1','to':'n1','number':1",
        "'type':'Merge','from':'n1','to':'n2','number':9223372036854775807",
        "'type':'Join','count':2000000000,'added':['n4']",
        "'type':'Join','count':0,'added':[]",
        "'type':'Join','count':1",
        "'type':'Leave','nodes':[]",
        "'type':'Crash','node':''",
        "'type':'Crash'",
        "'type':'Cut','links':[{'from':'n1','to':'n2\\u202e'}]",
        "'type':'Split','groups':[['n1',null]]",
        "'type':'Lose','loss':1.5,'links':[]",
        "'type':'SetClock','node':'n1','offsetMillis':-9223372036854775808",
        "'type':'Rewire','topology':'torus'",
        "'type':'Wait'"
      })
  void impossibleStepIsRefusedWithItsLine(String step) {
    assertRefused(stepped(step));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'type':'Stepped','begin':-1,'step':{'type':'Round'}}",
        "{'type':'Stepped','begin':2,'step':{'type':'Round'}}",
        "{'type':'Stepped','begin':1}",
        "{'type':'Moved','move':{'type':'Update','node':'n1','operation':1,'to':[]}}",
        "{'type':'Moved','move':{'type':'Update','node':'n1','operation':1,'timeMillis':1}}",
        "{'type':'Moved','move':{'type':'Send','node':'n1','message':'m1'}}",
        "{'type':'Moved','move':{'type':'Crash','node':'n1'}}"
      })
  void impossibleEventIsRefusedWithItsLine(String event) {
    assertRefused(event);
  }

  @Test
  @Tag("long")
  void stepOnThousandsOfLinksIsSavedAndRead() throws Exception {
    List<String> nodes = IntStream.rangeClosed(1, 200).mapToObj(i -> "n" + i).toList();
    var cut = new Step.Cut(Topology.MESH.links(nodes, 1));
    var file = SessionFixtures.packed(SessionFixtures.of(journal(cut)));

    assertThat(cut.links()).hasSize(39_800).contains(new Link("n200", "n1"));
    assertThat(StepLog.of(SessionFixtures.read(file).journal()))
        .isEqualTo(List.of(new TakenStep(cut, 1, 2)));
  }
}
