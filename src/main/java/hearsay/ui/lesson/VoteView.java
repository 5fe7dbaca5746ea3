package hearsay.ui.lesson;

import static hearsay.ui.lesson.PageParts.label;
import static hearsay.ui.lesson.PageParts.link;

import hearsay.base.text.Texts;
import hearsay.teach.lesson.vote.Advice;
import hearsay.teach.lesson.vote.ClassVote;
import hearsay.teach.lesson.vote.VoteCount;
import hearsay.teach.lesson.vote.VoteTable;
import hearsay.ui.control.FormControls;
import hearsay.ui.model.lesson.ClassVotes;
import hearsay.ui.model.lesson.Lessons;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import javafx.beans.binding.Bindings;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.PasswordField;
import javafx.scene.control.skin.TextFieldSkin;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// The view of a class vote, with its options, results and advice.
///
/// @param right whether each option is correct; empty until the answer is revealed
/// @param isAsking whether the question is still open
record VoteView(
    Lessons lessons, List<String> options, ClassVote vote, List<Boolean> right, boolean isAsking) {
  private static final Texts TEXTS = Texts.of(VoteView.class);
  private static final int MAX_DIGITS = String.valueOf(ClassVotes.MAX_HANDS).length();

  Region build() {
    var phones = new PhonesView(lessons.votes());
    var column = FormControls.column("vote");
    if (vote.isOpen()) {
      column.getChildren().add(count());
      phones.invitation().ifPresent(column.getChildren()::add);
    } else if (isAsking) {
      column.getChildren().addAll(label(votes(vote.rounds().getLast().total()), "vote-count"));
    }
    if (vote.isShown() && vote.rounds().size() > 1) {
      column.getChildren().add(legend());
    }
    IntStream.range(0, options.size()).forEach(option -> column.getChildren().add(option(option)));
    if (vote.isOpen()) {
      column
          .getChildren()
          .addAll(label(TEXTS.get("vote.hands"), "quiet"), phones.settings(), withdrawal());
    } else {
      addAdvice(column);
    }
    return column;
  }

  private String votes(int count) {
    return TEXTS.get("vote.count", count);
  }

  /// Shows only the total number of votes, because seeing each option's count would sway voters.
  private Region count() {
    var count = label("", "vote-count");
    count.setId("voteCount");
    var total = lessons.votes().countProperty();
    count.textProperty().bind(Bindings.createStringBinding(() -> votes(total.get()), total));
    return count;
  }

  private Region withdrawal() {
    var link = link("voteWithdraw", TEXTS.get("vote.withdraw"), lessons.votes()::close);
    link.visibleProperty().bind(lessons.votes().countProperty().isEqualTo(0));
    return link;
  }

  private Region option(int option) {
    var letter = label(VoteTable.letter(option), "letter");
    letter.setMinWidth(Region.USE_PREF_SIZE);
    var text = label(options.get(option), "vote-text");
    HBox.setHgrow(text, Priority.ALWAYS);
    text.setMaxWidth(Double.MAX_VALUE);
    var line = FormControls.row("vote-line", letter, text);
    var box = FormControls.column("vote-option", line);
    if (vote.isOpen()) {
      line.getChildren().add(hands(option));
    }
    if (!right.isEmpty() && right.get(option)) {
      box.getStyleClass().add("right");
      line.getChildren().add(label("✓", "vote-right"));
    }
    if (vote.isShown()) {
      for (var round = 0; round < vote.rounds().size(); round++) {
        box.getChildren().add(bar(vote.rounds().get(round), option, round));
      }
    }
    return box;
  }

  /// Creates the field in which the teacher enters a count of raised hands. The field displays a
  /// fixed-length mask, so that students cannot guess the majority from the number of digits.
  private Node hands(int option) {
    var field = new PasswordField();
    field.setSkin(
        new TextFieldSkin(field) {
          @Override
          protected String maskText(String digits) {
            return digits.isEmpty() ? "" : super.maskText("00");
          }
        });
    field.setId("hands" + VoteTable.letter(option));
    field.getStyleClass().add("vote-hands");
    field.setAccessibleText(TEXTS.get("vote.hands.of", VoteTable.letter(option)));
    var counted = lessons.votes().hands(option);
    field.setText(counted == 0 ? "" : String.valueOf(counted));
    field
        .textProperty()
        .addListener((property, before, now) -> {
          if (now.matches("[0-9]{0," + MAX_DIGITS + "}")) {
            lessons.votes().count(option, now.isEmpty() ? 0 : Integer.parseInt(now));
          } else {
            field.setText(before);
          }
        });
    return field;
  }

  private Node bar(VoteCount tally, int option, int round) {
    var share = tally.share(option);
    var fill = new Region();
    fill.getStyleClass().add(style(round));
    var track = new StackPane(fill);
    track.getStyleClass().add("vote-track");
    fill.maxWidthProperty().bind(track.widthProperty().multiply(share));
    HBox.setHgrow(track, Priority.ALWAYS);
    var percent = label(TEXTS.get("vote.percent", Math.round(100 * share)), "vote-percent");
    percent.setMinWidth(Region.USE_PREF_SIZE);
    var line = FormControls.row("vote-bar", track, percent);
    line.setAccessibleText(
        TEXTS.get("vote.round." + (round + 1)) + ": " + votes(tally.votes().get(option)));
    return line;
  }

  private String style(int round) {
    return round == vote.rounds().size() - 1 ? "vote-last" : "vote-first";
  }

  private Region legend() {
    var legend = FormControls.row("vote-legend");
    for (var round = 0; round < vote.rounds().size(); round++) {
      var sample = new Region();
      sample.getStyleClass().addAll("vote-sample", style(round));
      legend.getChildren().add(new Label(TEXTS.get("vote.round." + (round + 1)), sample));
    }
    return legend;
  }

  private void addAdvice(VBox column) {
    if (!right.isEmpty()) {
      column.getChildren().add(advice(vote.advice(right)));
      vote.gain(right)
          .ifPresent(
              gain -> column.getChildren().add(label(TEXTS.get("vote.gain", gain), "quiet")));
    } else if (isAsking) {
      column.getChildren().add(advice(vote.advice()));
      var others = new FlowPane();
      others.getStyleClass().add("vote-others");
      if (!vote.isShown() && vote.next() != ClassVote.Step.SHOW) {
        others.getChildren().add(link("voteShow", TEXTS.get("vote.show"), lessons.votes()::show));
      }
      if (vote.canOpen() && vote.next() != ClassVote.Step.OPEN) {
        others.getChildren().add(link("voteAgain", TEXTS.get("vote.again"), lessons::askClass));
      }
      if (vote.next() != ClassVote.Step.ANSWER) {
        others.getChildren().add(link("voteAnswer", TEXTS.get("vote.answer"), lessons::reveal));
      }
      column.getChildren().add(others);
    }
  }

  private Label advice(Advice advice) {
    return label(TEXTS.get("advice." + advice.name().toLowerCase(Locale.ROOT)), "vote-advice");
  }
}
