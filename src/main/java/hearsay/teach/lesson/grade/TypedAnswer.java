package hearsay.teach.lesson.grade;

import hearsay.base.text.ProcessNames;
import hearsay.engine.crdt.Item;
import hearsay.journal.event.Link;
import hearsay.teach.lesson.LocalizedText;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Form;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.play.AnswerKey;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The parser for a student's answer. The regular expressions in this class expect lower-case text
/// in which the Turkish `ı` has been replaced by `i`.
///
/// @param options the option texts of a multiple-choice or ordering question
/// @param vectorSize the number of entries that an answer to a vector question must have
/// @param processes what nodes and the entries of a vector may be called, besides n1, n2 and so on
public record TypedAnswer(
    Form form, List<LocalizedText> options, int vectorSize, ProcessNames processes) {
  private static final Pattern REMARK =
      Pattern.compile(
          "(?iu)\\s{2,}|\\t|\\s(?:\\(|#|//|-+\\s)|[.;]\\s(?=\\p{L}{2})"
              + "|\\s(?=(?:because|since|weil|denn|da|çünkü)\\s)");

  /// Matches trailing text that makes an answer ambiguous, such as "or 5" or a second node.
  private static final Pattern DOUBT =
      Pattern.compile(
          "(?:or|maybe|perhaps|actually|oder|vielleicht|veya|ya da|belki)\\b"
              + "|(?:no|nein|hayir),|[?/+=]|-?\\d|n\\d+(?!\\d| (?!or |oder |veya )\\p{L}{2})");

  /// Matches words with which a student retracts an answer, such as "no, wait".
  private static final Pattern CORRECTION =
      Pattern.compile(
          "\\b(?:no,? wait|wait,? no|sorry|oops|correction|i meant?|nein,? doch|korrektur|ich"
              + " meinte|pardon|düzeltme)\\b");

  private static final String PREFIX =
      "^(?:(?:answer|antwort|cevap|yanit|option|seçenek|link|verbindung|bağlanti)[: ]+|= ?)";
  private static final String UNIT =
      " (?:clicks?|updates?|nodes?|hops?|links?|klicks?|knoten|tik|tiklama|düğüm)$";
  private static final Pattern SEPARATOR =
      Pattern.compile("(?:[ ,;&<>→↔-]|\\b(?:and|und|ve|ile|then|dann|sonra)\\b)++");
  private static final Pattern LABELLED = Pattern.compile("([a-z]|\\d{1,2})[ ).:,-]+(.+)");
  private static final Pattern NONE =
      Pattern.compile(
          "none|nobody|no (?:nodes?|links?)|niemand|kein(?:er?)?(?: knoten| verbindung)?"
              + "|hiçbiri|(?:düğüm |bağlanti )?yok");

  private static final Pattern WORD = Pattern.compile(ProcessNames.WORD + "[₀-₉]*");
  private static final Pattern NODE_NAME = Pattern.compile("\\bn\\d+");

  private static final Pattern EMPTY_CART =
      Pattern.compile("empty|nothing|none|leer|nichts|boş|bos|hiçbir şey|hiçbiri");

  TypedAnswer(Form form, List<LocalizedText> options, int vectorSize) {
    this(form, options, vectorSize, ProcessNames.NONE);
  }

  static TypedAnswer to(Page.Task.Question question, AnswerKey key) {
    return to(question, key.right() instanceof Value.Vector(var entries) ? entries.size() : 0);
  }

  static TypedAnswer to(Page.Task.Question question, int vectorSize) {
    return new TypedAnswer(
        question.form(), question.options().stream().map(Page.Option::text).toList(), vectorSize);
  }

  /// Returns a parser that also accepts these names for n1, n2 and so on. Options are matched by
  /// their text, in which a name must stay as it is.
  TypedAnswer withNames(List<String> names) {
    return !options.isEmpty()
        ? this
        : new TypedAnswer(form, options, vectorSize, new ProcessNames(names));
  }

  /// Returns the parser for answers of the same kind as a number, a cart or a vector.
  public static TypedAnswer like(Value example, ProcessNames names) {
    return example instanceof Value.Vector(var entries)
        ? new TypedAnswer(Form.VECTOR, List.of(), entries.size(), names)
        : new TypedAnswer(example instanceof Value.Cart ? Form.CART : Form.NUMBER, List.of(), 0);
  }

  /// Parses an answer, ignoring a trailing remark. Returns empty for invalid or ambiguous input.
  public Optional<Value> parse(String typed) {
    var text =
        WORD.matcher(processes.joined(TypedText.plain(typed)))
            .replaceAll(word -> processes.node(word.group()).orElse(word.group()));
    var whole = value(text);
    if (whole.isPresent()) {
      return whole;
    }
    for (var gap : REMARK.matcher(text).results().toList().reversed()) {
      var answer = value(text.substring(0, gap.start()));
      if (answer.isPresent()) {
        var remark = TypedText.bare(text.substring(gap.end()));
        var second = value(remark);
        var agrees =
            second.isPresent()
                ? second.equals(answer)
                : !DOUBT.matcher(remark).lookingAt()
                    && !CORRECTION.matcher(remark).find()
                    && !namesOtherItem(remark, answer.get())
                    && !namesOtherEntry(remark, text.substring(0, gap.start()));
        return agrees ? answer : Optional.empty();
      }
    }
    return Optional.empty();
  }

  /// Whether a remark might extend a cart, as in "milk (eggs too)".
  private static boolean namesOtherItem(String remark, Value answer) {
    return answer instanceof Value.Cart(var items)
        && Stream.of(Item.values())
            .filter(item -> !items.contains(item))
            .anyMatch(item ->
                Stream.of(remark.split("\\P{L}+")).anyMatch(word -> word.matches(spellings(item))));
  }

  /// Whether a remark might extend a vector with named entries, as in "n1:2 (and n2:1)".
  private boolean namesOtherEntry(String remark, String answer) {
    var named = nodeNames(TypedText.fold(answer));
    return form == Form.VECTOR && !named.isEmpty() && !named.containsAll(nodeNames(remark));
  }

  private static List<String> nodeNames(String text) {
    return NODE_NAME.matcher(text).results().map(MatchResult::group).toList();
  }

  private Optional<Value> value(String typed) {
    var bare = TypedText.bare(typed);
    var text = optionsWithText(bare).findAny().isPresent() ? bare : bare.replaceFirst(PREFIX, "");
    return switch (form) {
      case NUMBER -> TypedNumber.parse(text.replaceFirst(UNIT, "")).map(Value.Count::new);
      case CHOICE -> option(text).map(number -> new Value.Count(BigInteger.valueOf(number)));
      case ORDER -> order(text).map(Value.Ranking::new);
      case CART -> cart(text).map(Value.Cart::new);
      case VECTOR -> Optional.ofNullable(TypedVector.parse(text, vectorSize, processes).vector());
      case NODE ->
          nodes(text)
              .filter(names -> names.size() <= 1)
              .map(names -> new Value.Node(String.join("", names)));
      case LINK ->
          nodes(text)
              .map(ends -> ends.isEmpty() ? List.of("", "") : ends)
              .filter(ends -> ends.size() == 2)
              .map(ends -> new Value.UndirectedLink(new Link(ends.getFirst(), ends.getLast())));
      // As a set, n1-n3 could be two nodes or a range of three.
      case SIDE ->
          nodes(text)
              .filter(_ -> !text.contains("-"))
              .map(names -> new Value.Nodes(Set.copyOf(names)));
    };
  }

  private static Optional<List<String>> nodes(String text) {
    if (NONE.matcher(text).matches()) {
      return Optional.of(List.of());
    }
    var names = parts(text.replaceAll("(?<!\\p{L})(?:nodes?|knoten|düğüm|n) ?n?(?=\\d)", " n"));
    // Without the n, 12 could be n12 or the keys 1 and 2.
    return !names.isEmpty() && names.stream().allMatch(name -> name.matches("n[1-9]\\d*|[1-9]"))
        ? Optional.of(names.stream().map(name -> name.replaceFirst("^n?", "n")).toList())
        : Optional.empty();
  }

  private static Optional<Set<Item>> cart(String text) {
    if (EMPTY_CART.matcher(text).matches()) {
      return Optional.of(Set.of());
    }
    var words = parts(text.replaceFirst("^(?:only|nur|yalnizca|sadece) ", ""));
    var items =
        words.stream()
            .flatMap(word -> Stream.of(Item.values()).filter(item -> word.matches(spellings(item))))
            .toList();
    // In "-milk", the dash could mean that the milk is gone.
    return !items.isEmpty() && items.size() == words.size() && !text.contains("-")
        ? Optional.of(Item.setOf(items))
        : Optional.empty();
  }

  private static String spellings(Item item) {
    return switch (item) {
      case MILK -> "milk|milch|s[üu]t";
      case EGGS -> "eggs?|ei(?:er)?|yumurta(?:lar)?";
      case BREAD -> "bread|brot|ekmek";
    };
  }

  private static List<String> parts(String text) {
    return SEPARATOR.splitAsStream(text).filter(part -> !part.isEmpty()).toList();
  }

  private Optional<Integer> option(String text) {
    var found = IntStream.concat(optionsWithLabel(text), optionsWithText(text));
    var both = LABELLED.matcher(text);
    if (both.matches()) {
      var worded = optionsWithText(TypedText.bare(both.group(2))).boxed().toList();
      found = IntStream.concat(found, optionsWithLabel(both.group(1)).filter(worded::contains));
    }
    var numbers = found.distinct().boxed().toList();
    return numbers.size() == 1 ? Optional.of(numbers.getFirst()) : Optional.empty();
  }

  private IntStream optionsWithLabel(String text) {
    return IntStream.rangeClosed(1, options.size())
        .filter(
            n -> text.equals(Integer.toString(n)) || text.equals(Character.toString('a' + n - 1)));
  }

  private IntStream optionsWithText(String text) {
    return IntStream.rangeClosed(1, options.size())
        .filter(n ->
            options.get(n - 1).byLanguage().values().stream()
                .map(TypedText::bare)
                .anyMatch(text::equals));
  }

  private Optional<List<Integer>> order(String text) {
    for (var parts :
        List.of(parts(text), List.of(text.split("[,;<→]|-?>", -1)), List.of(text.split("")))) {
      var numbers = new ArrayList<Integer>();
      if (parts.size() == options.size()) {
        parts.forEach(part -> option(TypedText.bare(part)).ifPresent(numbers::add));
      }
      if (Set.copyOf(numbers).size() == options.size()) {
        return Optional.of(numbers);
      }
    }
    return Optional.empty();
  }
}
