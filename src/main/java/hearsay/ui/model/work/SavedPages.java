package hearsay.ui.model.work;

import hearsay.engine.crdt.Item;
import hearsay.journal.event.Link;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page.Form;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.Page.Task.Question;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.grade.SavedAnswers;
import hearsay.teach.lesson.play.AnswerKey;
import hearsay.teach.lesson.play.PageVisit;
import hearsay.teach.lesson.play.Phase;
import hearsay.teach.lesson.play.Progress;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Converts a student's work on a lesson's pages to and from the form that is stored.
public final class SavedPages {
  private SavedPages() {}

  public static List<SavedAttempt.Page> of(Lesson lesson, List<PageVisit> visits) {
    return IntStream.range(0, visits.size())
        .mapToObj(page -> of(lesson.pages().get(page).task(), visits.get(page)))
        .toList();
  }

  private static SavedAttempt.Page of(Task task, PageVisit visit) {
    var answer = visit.answer();
    var outcome = visit.outcome();
    var options = outcome == null ? List.<Boolean>of() : outcome.key().rightOptions();
    return new SavedAttempt.Page(
        SavedAnswers.Work.of(task, visit),
        answer == null ? null : words(answer.prediction()),
        outcome == null ? null : words(outcome.key().right()),
        IntStream.rangeClosed(1, options.size()).filter(it -> options.get(it - 1)).boxed().toList(),
        visit.hints(),
        visit.moves());
  }

  private static List<String> words(Value value) {
    return switch (value) {
      case Value.Count(var number) -> List.of(number.toString());
      case Value.Node(var name) -> List.of(name);
      case Value.UndirectedLink(var link) -> List.of(link.from(), link.to());
      case Value.Nodes(var names) -> names.stream().sorted().toList();
      case Value.Cart(var items) -> items.stream().map(Item::keyword).toList();
      case Value.Vector(var entries) -> entries.stream().map(String::valueOf).toList();
      case Value.Ranking(var options) -> options.stream().map(String::valueOf).toList();
      case Value.Bool _, Value.OneItem _ -> List.of(value.text());
    };
  }

  /// Returns the checkpoint from which an attempt continues; empty if it does not fit the lesson.
  public static Optional<Progress> read(SavedAttempt saved, Lesson lesson) {
    int entered = saved.pages().size();
    int pages = lesson.pages().size();
    if (!saved.version().fits(lesson)
        || entered > pages
        || entered < (saved.isFinished() ? pages : 1)) {
      return Optional.empty();
    }
    var visits = new ArrayList<PageVisit>();
    try {
      for (var page : saved.pages()) {
        visits.add(visit(page, lesson, visits.size()));
      }
    } catch (IllegalArgumentException damaged) {
      return Optional.empty();
    }
    return Optional.of(
        saved.isFinished()
            ? new Progress(entered, Phase.FINISHED, visits, false, false, saved.review())
            : new Progress(entered - 1, Phase.ENTERING, visits, false, false, saved.review()));
  }

  private static PageVisit visit(SavedAttempt.Page page, Lesson lesson, int index) {
    PageVisit.Answer answer = null;
    PageVisit.Outcome outcome = null;
    if (lesson.pages().get(index).task() instanceof Question question) {
      if (page.answer() != null) {
        answer = new PageVisit.Answer(value(page.answer(), question, 1), page.work().reason());
      }
      if (page.right() != null) {
        int choices = question.form() == Form.CHOICE ? question.options().size() : 0;
        var options = IntStream.rangeClosed(1, choices).mapToObj(page.rightOptions()::contains);
        var key = new AnswerKey(value(page.right(), question, 0), options.toList());
        outcome = PageVisit.Outcome.of(question, key, answer);
      }
    } else {
      check(page.answer() == null && page.right() == null);
    }
    return new PageVisit(
        0,
        page.hints(),
        page.work().isSolutionShown(),
        answer,
        outcome,
        0,
        page.work().isSkipped(),
        page.moves(),
        answer == null && page.work().result() == SavedAnswers.Result.WRONG);
  }

  /// Reads an answer. `firstOption` is 0 for a correct answer, because no option may be correct.
  private static Value value(List<String> words, Question question, int firstOption) {
    return switch (question.form()) {
      case CHOICE ->
          new Value.Count(BigInteger.valueOf(option(only(words), question, firstOption)));
      case NUMBER -> new Value.Count(new BigInteger(only(words)));
      case NODE -> new Value.Node(only(words));
      case LINK -> {
        check(words.size() == 2);
        yield new Value.UndirectedLink(new Link(words.getFirst(), words.getLast()));
      }
      case SIDE -> new Value.Nodes(Set.copyOf(words));
      case ORDER ->
          new Value.Ranking(words.stream().map(it -> option(it, question, firstOption)).toList());
      case CART ->
          new Value.Cart(
              words.stream()
                  .map(it -> Item.parse(it).orElseThrow(IllegalArgumentException::new))
                  .collect(Collectors.toSet()));
      case VECTOR -> new Value.Vector(words.stream().map(Long::valueOf).toList());
    };
  }

  private static int option(String word, Question question, int first) {
    int number = Integer.parseInt(word);
    check(number >= first && number <= question.options().size());
    return number;
  }

  private static String only(List<String> words) {
    check(words.size() == 1);
    return words.getFirst();
  }

  private static void check(boolean fits) {
    if (!fits) {
      throw new IllegalArgumentException("the saved answer does not fit its question");
    }
  }
}
