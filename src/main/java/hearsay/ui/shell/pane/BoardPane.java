package hearsay.ui.shell.pane;

import hearsay.story.Cue;
import hearsay.ui.draw.ShapedText;
import hearsay.ui.draw.TextLines;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.model.narration.VerdictViewModel;
import hearsay.ui.model.presentation.SceneRoom;
import hearsay.ui.model.presentation.ShownPresentation;
import hearsay.ui.model.settings.Appearance;
import java.util.List;
import javafx.geometry.VPos;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.text.Font;

/// The stage and, beside it or in its place, a story's board. A comparison hides the board, because
/// both of its stages must have the same size. JavaFX thread only.
public final class BoardPane extends Region {
  private static final String TYPEFACE = "Monospaced";
  private static final double MEASURED_SIZE = 100;

  private final ShownPresentation presentation;
  private final VerdictViewModel verdict;
  private final Appearance appearance;
  private final Region stage;
  private final Pane board = new Pane();
  private List<ShapedText> lines = List.of();
  private Cue.Board shown = Cue.Board.NONE;
  private SceneRoom room;

  public BoardPane(
      ShownPresentation presentation,
      VerdictViewModel verdict,
      Appearance appearance,
      Region stage) {
    this.presentation = presentation;
    this.verdict = verdict;
    this.appearance = appearance;
    this.stage = stage;
    room = presentation.get().scene();
    board.setId("board");
    board.getStyleClass().add("board");
    board.setVisible(false);
    getChildren().addAll(stage, board);
    setMinSize(0, 0);
    setPrefSize(0, 0);
    verdict.comparedProperty().subscribe(this::show);
    presentation.property().subscribe(_ -> show());
    appearance.barTextSize().subscribe((_, _) -> requestLayout());
  }

  private void show() {
    var now = presentation.get();
    var wanted = verdict.comparedProperty().get() ? Cue.Board.NONE : now.board();
    if (wanted.equals(shown) && now.scene().equals(room)) {
      return;
    }
    shown = wanted;
    room = now.scene();
    lines = shown.rows().stream().map(_ -> line()).toList();
    board.getChildren().setAll(lines);
    board.setVisible(!lines.isEmpty());
    stage.setVisible(!shown.isAlone());
    requestLayout();
  }

  private static ShapedText line() {
    var text = new ShapedText();
    text.face().getStyleClass().add("board-line");
    text.face().setTextOrigin(VPos.CENTER);
    text.setManaged(false);
    return text;
  }

  private static double widthInFontSizes(String words) {
    return TextLines.width(words, Font.font(TYPEFACE, MEASURED_SIZE)) / MEASURED_SIZE;
  }

  @Override
  protected void layoutChildren() {
    if (lines.isEmpty()) {
      stage.resizeRelocate(0, 0, getWidth(), getHeight());
      return;
    }
    var layout =
        BoardLayout.of(
            new Box(0, 0, getWidth(), getHeight()),
            room.boardLines().stream().mapToDouble(BoardPane::widthInFontSizes).max().orElse(0),
            room.boardRows(),
            shown.isAlone(),
            appearance.barTextSize().get());
    place(stage, layout.stage());
    place(board, layout.board());
    double size = layout.fontSize();
    double padding = BoardLayout.PADDING * size;
    var rows = shown.rows();
    for (int row = 0; row < lines.size(); row++) {
      var text = lines.get(row);
      text.face().setStyle("-fx-font-family: \"" + TYPEFACE + "\"; -fx-font-size: " + size + "px;");
      text.applyCss();
      text.show(TextLines.of(rows.get(row), text.face().getFont()), board.getWidth() - 2 * padding);
      text.setLayoutX(padding);
      text.setLayoutY(Math.rint(padding + (row + 0.5) * BoardLayout.LINE * size));
    }
  }

  private static void place(Region region, Box box) {
    region.resizeRelocate(box.x(), box.y(), box.width(), box.height());
  }
}
