package hearsay.teach.lesson.vote;

import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Task.Question;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.play.AnswerKey;
import java.math.BigInteger;
import java.util.List;
import java.util.stream.IntStream;

/// The answers that a class can vote for. They are either the options of a multiple-choice question
/// or the running nodes.
public record VoteOptions(Question question, List<Value> answers) {
  public VoteOptions {
    answers = List.copyOf(answers);
  }

  /// Whether the question is marked for a class vote and asks for one option or one node.
  public static boolean isVotable(Question question) {
    return question.isClassVote()
        && (question.form() == Page.Form.CHOICE || question.form() == Page.Form.NODE);
  }

  /// Lists the options of a question that passes [#isVotable], using the cluster's current nodes.
  public static VoteOptions of(Question question, ClusterSnapshot cluster) {
    return new VoteOptions(
        question,
        question.form() == Page.Form.NODE
            ? cluster.running().stream().<Value>map(node -> new Value.Node(node.name())).toList()
            : IntStream.rangeClosed(1, question.options().size())
                .<Value>mapToObj(number -> new Value.Count(BigInteger.valueOf(number)))
                .toList());
  }

  /// Returns the options' labels. `language` is a language tag such as `de`.
  public List<String> texts(String language) {
    return question.form() == Page.Form.CHOICE
        ? question.options().stream().map(option -> option.text().in(language)).toList()
        : answers.stream().map(Value::text).toList();
  }

  public List<Boolean> right(AnswerKey key) {
    return answers.stream().map(key::accepts).toList();
  }
}
