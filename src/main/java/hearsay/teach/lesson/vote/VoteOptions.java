package hearsay.teach.lesson.vote;

import hearsay.base.text.ProcessNames;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Task.Question;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.play.AnswerKey;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The answers that a class can vote for. They are the options of a multiple-choice question, the
/// running nodes, or every cart of the items in play.
public record VoteOptions(Question question, List<Value> answers, ProcessNames names) {
  public VoteOptions {
    answers = List.copyOf(answers);
  }

  /// Whether the question is marked for a class vote and asks for one option, node or cart.
  public static boolean isVotable(Question question) {
    return question.isClassVote()
        && Set.of(Page.Form.CHOICE, Page.Form.NODE, Page.Form.CART).contains(question.form());
  }

  /// Lists the options of a question that passes [#isVotable], using the cluster's current nodes.
  public static VoteOptions of(Question question, ClusterSnapshot cluster) {
    if (question.form() == Page.Form.CART) {
      return new VoteOptions(question, carts(question, cluster), cluster.names());
    }
    return new VoteOptions(
        question,
        question.form() == Page.Form.NODE
            ? cluster.running().stream().<Value>map(node -> new Value.Node(node.name())).toList()
            : IntStream.rangeClosed(1, question.options().size())
                .<Value>mapToObj(number -> new Value.Count(BigInteger.valueOf(number)))
                .toList(),
        cluster.names());
  }

  /// Returns every set of the items that were updated so far, or that the reveal will update.
  private static List<Value> carts(Question question, ClusterSnapshot cluster) {
    var operations =
        Stream.concat(
                cluster.cartLedger().entries().stream().map(entry -> entry.update().operation()),
                question.reveal().commands().stream()
                    .flatMap(command -> command.updates().stream())
                    .map(Step.Operate::operation))
            .toList();
    var carts = new ArrayList<Set<Item>>(List.of(Set.of()));
    for (var item : Item.values()) {
      if (operations.stream()
          .anyMatch(it -> it instanceof Operation.OnCart on && on.item() == item)) {
        for (var cart : List.copyOf(carts)) {
          carts.add(Item.setOf(Stream.concat(cart.stream(), Stream.of(item)).toList()));
        }
      }
    }
    return carts.stream().<Value>map(Value.Cart::new).toList();
  }

  /// Returns the options' labels. `language` is a language tag such as `de`.
  public List<String> texts(String language) {
    return question.form() == Page.Form.CHOICE
        ? question.options().stream().map(option -> option.text().in(language)).toList()
        : answers.stream().map(answer -> names.in(answer.label())).toList();
  }

  public List<Boolean> right(AnswerKey key) {
    return answers.stream().map(key::accepts).toList();
  }
}
