package hearsay.story;

import hearsay.base.text.Language;
import hearsay.base.text.ProcessNames;
import hearsay.engine.crdt.Item;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.text.GossipText;
import hearsay.journal.text.StepText;
import hearsay.story.syntax.TokenStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Translates the window's words for a step, such as "Receive m1 at n2", into the notation.
///
/// It lets [StepText] describe sample steps in every language, so it follows any rewording. The
/// values in a sample are placeholders; see [#SLOTS]. That is slow at first, so ask only about a
/// command that the notation has refused.
final class StepPhrases {
  private static final String NODE = ProcessNames.WORD;

  /// Keeps `remove milk` from being read as the removal of a node.
  private static final String NO_ITEM =
      Stream.of(Item.values())
          .map(Item::keyword)
          .collect(Collectors.joining("|", "(?!(?:", ")\\b)"));

  /// What may stand in the place of each sample value.
  private static final Map<String, String> SLOTS =
      Map.ofEntries(
          Map.entry("n1", NODE),
          Map.entry("n2", NODE),
          Map.entry("n3", NO_ITEM + NODE + "(?:,\\h*+" + NODE + ")*+"),
          Map.entry("n4-n5", NODE + "\\h*+[-→>].+?"),
          Map.entry("n6 | n7", ".+\\|.+?"),
          Map.entry("n8+1, n9+1", ".+,.+?"),
          Map.entry("m1", "m\\d++"),
          Map.entry("+7", "[-+]\\h*+\\w++"),
          Map.entry("e1", "[\\w′]++"),
          Map.entry("11", "\\d++"),
          Map.entry("13", "\\d++"));

  private static final String SLOT =
      SLOTS.keySet().stream().map(Pattern::quote).collect(Collectors.joining("|"));
  private static final Pattern SLOT_OR_WORD = Pattern.compile("(?U)" + SLOT + "|\\p{L}++|\\S");

  /// Any spaces, or none except between two words.
  private static final String GAP = "(?!(?<=\\w)\\w)\\h*+";

  private static final String SHORT_SAMPLES =
      "n1+7; n1+7>m1; n1>m1; m1>n2; n1>n2; n1=e1; n1:restart";

  private static final String SAMPLES =
      """
      together n8+1, n9+1; read at n1; timeout; drop m1 to n2; duplicate m1 to n2
      hold n1->n2; receive n1->n2; drop n1->n2; duplicate n1->n2; round; round at n1
      cut n4-n5; split n6 | n7; isolate n1; heal n4-n5; heal everything
      lose 11% on n4-n5; lose 11% everywhere; crash n1; restart n1; join; join 11; leave n3
      erase n1; clock n1 correct; clock n1 11 s fast; clock n1 11 s slow
      amnesia on; amnesia off; manual on; manual off; crash discovery; restart discovery
      gossip tree; gossip push stop after 13; gossip push fanout 11 stop after 13; pause; play\
      """;

  /// The words of menus and buttons, where they differ from those of [StepText].
  private static final Map<String, String> CONTROLS =
      Map.ofEntries(
          Map.entry("Increment n1", "n1+1"),
          Map.entry("Decrement n1", "n1-1"),
          Map.entry("Read n1", "read at n1"),
          Map.entry("Crash node n1", "crash n1"),
          Map.entry("Restart node n1", "restart n1"),
          Map.entry("Erase disk n1", "erase n1"),
          Map.entry("Add node", "join"),
          Map.entry("Remove node n3", "leave n3"),
          Map.entry("Cut link n4-n5", "cut n4-n5"),
          Map.entry("Cut only n1→n2", "cut n1->n2"),
          Map.entry("Heal", "heal everything"),
          Map.entry("Heal link n4-n5", "heal n4-n5"),
          Map.entry("Heal only n1→n2", "heal n1->n2"),
          Map.entry("Heal all links", "heal everything"),
          Map.entry("Next round", "round"),
          Map.entry("Rule: PN-counter", "rule pn"),
          Map.entry("Rule: versioned counter", "rule versioned"),
          Map.entry("Rule: last writer wins", "rule lww"),
          Map.entry("Rule: operations, arrival order", "rule operations arrival"),
          Map.entry("Rule: operations, FIFO order", "rule operations fifo"),
          Map.entry("Rule: operations, causal order", "rule operations causal"),
          Map.entry("Alle verbinden", "heal everything"),
          Map.entry("Knoten hinzufügen", "join"),
          Map.entry("Neuer Knoten", "join"),
          Map.entry("n4-n5 wieder verbinden", "heal n4-n5"),
          Map.entry("Nur n1→n2 trennen", "cut n1->n2"),
          Map.entry("Nur n1→n2 wieder verbinden", "heal n1->n2"),
          Map.entry("Neu beginnen", "start over"),
          Map.entry("Düğüm ekle", "join"),
          Map.entry("n1 düğümünü yalıt", "isolate n1"),
          Map.entry("Yeniden başlat: n1", "restart n1"),
          Map.entry("n3 düğümünü çıkar", "leave n3"),
          Map.entry("Yalnızca n1→n2 yönünü kes", "cut n1->n2"),
          Map.entry("Yalnızca n1→n2 yönünü onar", "heal n1->n2"),
          Map.entry("Baştan başla", "start over"));

  /// @param slots the sample value of each group of `words`
  private record Form(Pattern words, List<String> slots, String notation) {
    Optional<String> translate(String command) {
      var typed = words.matcher(command);
      return typed.matches()
          ? Optional.of(
              Pattern.compile(SLOT).matcher(notation).replaceAll(it -> value(typed, it.group())))
          : Optional.empty();
    }

    private String value(Matcher typed, String slot) {
      var value = typed.group(slots.indexOf(slot) + 1);
      return Matcher.quoteReplacement(slot.equals("n3") ? value.replace(',', ' ') : value);
    }
  }

  private static final List<Form> FORMS = forms();

  private StepPhrases() {}

  /// Returns the commands, separated by semicolons, for text that is [ShortNotation#plain].
  static Optional<String> notation(String command) {
    return command.length() > TokenStream.MAX_CHARACTERS
        ? Optional.empty()
        : FORMS.stream().flatMap(it -> it.translate(command).stream()).findFirst();
  }

  private static List<Form> forms() {
    var steps = samples();
    var phrases = new LinkedHashMap<String, String>(new TreeMap<>(CONTROLS));
    for (var language : Language.ALL) {
      phrases.put(Language.in(language, () -> GossipText.round(0)), "round");
      steps.forEach((step, notation) -> {
        phrases.put(Language.in(language, () -> StepText.of(step)), notation);
        if (step instanceof Step.Round) {
          phrases.put(Language.in(language, () -> StepText.label(step)), notation);
        }
      });
    }
    return phrases.entrySet().stream().map(it -> form(it.getKey(), it.getValue())).toList();
  }

  private static Map<Step, String> samples() {
    var commands = new ArrayList<>(List.of(SAMPLES.split("; |\n", -1)));
    Stream.of(Topology.values()).forEach(it -> commands.add("topology " + it.text()));
    for (var style : List.of("push", "pull", "push-pull")) {
      commands.addAll(List.of("gossip " + style, "gossip " + style + " fanout 11"));
    }
    for (var write : List.of("11", "majority", "all")) {
      for (var read : List.of("13", "majority", "all", "linearizable")) {
        commands.add("consistency write " + write + " read " + read);
      }
    }
    var steps = new LinkedHashMap<Step, String>();
    commands.forEach(it -> steps.put((Step) CommandParser.parse(it), it));
    for (var step : SHORT_SAMPLES.split("; ", -1)) {
      steps.put(((Command.StoryStep) CommandParser.parseSteps(step).getFirst()).written(), step);
    }
    steps.put(new Step.Send("n1", "m1", List.of("n3")), "n1>m1; keep m1 to n3");
    return steps;
  }

  private static Form form(String phrase, String notation) {
    var parts =
        SLOT_OR_WORD
            .matcher(ShortNotation.plain(phrase))
            .results()
            .map(MatchResult::group)
            .toList();
    var regex =
        parts.stream().map(StepPhrases::regex).collect(Collectors.joining(GAP, "(?iU)", ""));
    return new Form(
        Pattern.compile(regex), parts.stream().filter(SLOTS::containsKey).toList(), notation);
  }

  private static String regex(String part) {
    return switch (part) {
      case "’" -> "['’]";
      case "→" -> "(?:-?>|→)";
      case ":", "," -> part + "?";
      default -> SLOTS.containsKey(part) ? "(" + SLOTS.get(part) + ")" : Pattern.quote(part);
    };
  }
}
