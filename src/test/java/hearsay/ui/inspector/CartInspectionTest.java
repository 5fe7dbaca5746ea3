package hearsay.ui.inspector;

import static hearsay.engine.crdt.Item.EGGS;
import static hearsay.engine.crdt.Item.MILK;
import static hearsay.ui.inspector.InspectedStory.rows;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Rule;
import hearsay.journal.CartJournal;
import hearsay.journal.Journal;
import hearsay.journal.description.CartText;
import hearsay.journal.description.Description;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.spread.FrameHistory;
import hearsay.ui.inspector.content.Inspection;
import hearsay.ui.inspector.content.Section;
import hearsay.ui.inspector.content.Tone;
import hearsay.ui.model.format.JournalTimes;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.selection.Selection;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CartInspectionTest {
  private static final Texts CART = Texts.of(StateSections.class, "cart");
  private static final Texts ROWS = Texts.of(Description.class, "rows");
  private static final Texts RULE = Texts.of(StateSections.class, "rule");
  private static final Texts TEXTS = Texts.of(StateSections.class);

  /// n1 removes milk while n2, which still has it, adds eggs.
  private static final String CONFLICT = "n1+milk n1>n2 n1-milk n2+eggs";

  private static CartJournal play(Rule rule, String story) {
    return new CartJournal(rule, "n1", "n2").play(story);
  }

  @Test
  void nodeShowsAnItemThatCameBackAndBothSiblings() {
    var node = node(play(Rule.SIBLINGS, CONFLICT + " n2>n1").journal(), "n1", "");

    assertThat(rows(node, CART.get("cart")))
        .contains(
            row("items", items(MILK, EGGS)),
            row("expected", items(EGGS)),
            row("unexpected", items(MILK)));
    assertThat(rows(node, CART.get("basis")))
        .containsExactlyInAnyOrder(
            ROWS.get("sibling", items()) + "|" + ROWS.get("version.vector", "n1:2"),
            ROWS.get("sibling", items(MILK, EGGS)) + "|" + ROWS.get("version.vector", "n1:1 n2:1"));
  }

  @Test
  void nodeShowsItsDotsAndTheUpdatesThatItHasNotSeen() {
    var node = node(play(Rule.OR_SET, CONFLICT).journal(), "n2", "");

    assertThat(rows(node, CART.get("basis")))
        .containsExactly(
            ROWS.get("dots", items(MILK)) + "|n1·1",
            ROWS.get("dots", items(EGGS)) + "|n2·1",
            ROWS.get("seen") + "|" + ROWS.get("version.vector", "n1:1 n2:1"));
    assertThat(rows(node, CART.get("history")))
        .filteredOn(row -> row.endsWith(CART.get("history.unseen")))
        .singleElement()
        .asString()
        .startsWith("n1·2|−" + items(MILK));
  }

  @Test
  void nodeShowsItsSlowClockAndTheWriteThatItLost() {
    var story =
        play(Rule.LWW, "n1+milk n1>n2").happens(new JournalEvent.ClockChanged("n2", -60_000));
    var journal = story.play("n2+eggs").journal();

    assertThat(rows(node(journal, "n2", ""), CART.get("cart")))
        .contains(row("items", items(MILK)), row("lost", items(EGGS)))
        .anyMatch(row ->
            row.startsWith(row("clock", "−0:")) && row.endsWith(CartText.clockName(-60_000)));
    assertThat(rows(SummaryInspection.of(at(journal, journal.end())), TEXTS.get("make")))
        .contains(
            row("summary.expected", items(MILK, EGGS)),
            row("summary.clocks", "n2: " + CartText.clockName(-60_000)));
  }

  @Test
  void messageShowsWhatItsMergeDidOnlyAfterItArrived() {
    var journal = play(Rule.OR_SET, CONFLICT + " n1>n2").journal();
    var sent = journal.end() - 2;

    var message = message(journal, sent, journal.end());
    assertThat(rows(message, RULE.get("before.merge", "n2")))
        .endsWith(RULE.get("right.cart", items(MILK, EGGS)));
    assertThat(rows(message, RULE.get("after.merge", "n2")))
        .endsWith(RULE.get("right.cart", items(EGGS)));
    assertThat(
            message.sections().stream()
                .filter(it -> it.title().isEmpty())
                .flatMap(it -> texts(it).stream()))
        .contains(row("new", CART.get("update.at", "−" + items(MILK), "n1")))
        .anyMatch(why -> why.contains("n1·1"));
    assertThat(message(journal, sent, sent + 1).sections())
        .extracting(Section::title)
        .contains(RULE.get("carried"))
        .doesNotContain(RULE.get("after.merge", "n2"));
  }

  @Test
  void comparedNodesAreConcurrentUntilOneHasMergedTheOther() {
    var title = TEXTS.get("compare", "n1", "n2");

    assertThat(rows(node(play(Rule.LWW, CONFLICT).journal(), "n1", "n2"), title))
        .contains(CART.get("compare.concurrent"), CART.get("compare.expected", items(EGGS)));
    assertThat(rows(node(play(Rule.LWW, CONFLICT + " n1>n2").journal(), "n1", "n2"), title))
        .contains(CART.get("compare.covers", "n2", "n1"));
  }

  @Test
  void comparisonViewListsCartsThatDifferAlthoughTheirVersionsAreEqual() {
    var story = CONFLICT + " n1>n2";
    var section =
        ComparisonSection.of(
            play(Rule.LWW, story).snapshot(), play(Rule.OR_SET, story).snapshot(), "a", "b");

    assertThat(texts(section))
        .contains(
            "n2|%s|%s|"
                .formatted(
                    TEXTS.get("beside.says", items(MILK, EGGS), "3"),
                    TEXTS.get("beside.says", items(EGGS), "3")));
  }

  @ParameterizedTest
  @EnumSource(names = {"LWW", "SIBLINGS", "OR_SET"})
  @Tag("long")
  void noInspectionAtAnyTimeUsesTheWordsOfCounters(Rule rule) {
    var story = play(rule, CONFLICT).happens(new JournalEvent.ClockChanged("n1", 10_000));
    var journal =
        story.play("n1>n2 n2>n1 n1+bread").crash("n1").restart("n1").play("n2>n1").fork().journal();
    var all = new ArrayList<Inspection>();
    for (var entry : journal.read(0, Integer.MAX_VALUE)) {
      var context = at(journal, entry.position() + 1);
      all.add(SummaryInspection.of(context));
      all.add(EventInspection.of(context, entry.position(), ZoneOffset.UTC));
      for (var node : context.snapshot().nodes().values()) {
        all.add(
            NodeInspection.of(
                context, node, NodeHistory.of(journal, node.name(), context.end()), "n2"));
      }
      if (entry.event() instanceof JournalEvent.FrameSent) {
        all.add(message(journal, entry.position(), journal.end()));
      }
    }

    assertThat(all.stream().flatMap(it -> it.sections().stream()).flatMap(it -> texts(it).stream()))
        .hasSizeGreaterThan(500)
        .filteredOn(
            row -> row.matches("(?is).*(\\bsum\\b|value|crement|counter|\\w\\[\\w+=|\\+\\d).*"))
        .isEmpty();
  }

  private static List<String> texts(Section section) {
    var alone = new Inspection("", "", "", Tone.PLAIN, List.of(section), List.of());
    return rows(alone, "");
  }

  private static String row(String key, String text) {
    return CART.get(key) + "|" + text;
  }

  private static String items(Item... items) {
    return CartNames.items(List.of(items));
  }

  private static Inspection node(Journal journal, String name, String compared) {
    var node = journal.latest().node(name).orElseThrow();
    var history = NodeHistory.of(journal, name, journal.end());
    return NodeInspection.of(at(journal, journal.end()), node, history, compared);
  }

  private static Inspection message(Journal journal, long sentPosition, long end) {
    var sent = (JournalEvent.FrameSent) journal.entry(sentPosition).event();
    var frame = new Selection.Frame(sent.frame(), sent.link(), sentPosition);
    return MessageInspection.of(
        at(journal, end), frame, FrameHistory.of(journal, sentPosition, end));
  }

  private static InspectionContext at(Journal journal, long position) {
    var snapshot = journal.snapshotAt(position);
    var moment = new ShownMoment(snapshot, snapshot, List.of(), true, false, snapshot.atNanos(), 0);
    var startTimes = new StartTimeIndex();
    startTimes.update(journal);
    return new InspectionContext(moment, new JournalTimes(journal), startTimes, true, false);
  }
}
