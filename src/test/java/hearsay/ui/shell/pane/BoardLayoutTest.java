package hearsay.ui.shell.pane;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.graph.geometry.Box;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BoardLayoutTest {
  private static final double COLUMN = 0.6;
  private static final double EM = 20;

  @ParameterizedTest
  @CsvSource({"1366, 560", "1024, 520", "1920, 800", "500, 700"})
  void everyBoardHoldsItsTextAndLeavesMostOfTheStage(double width, double height) {
    for (int columns = 1; columns <= 60; columns++) {
      for (int rows = 1; rows <= 12; rows++) {
        var layout =
            BoardLayout.of(new Box(0, 0, width, height), columns * COLUMN, rows, false, EM);
        var board = layout.board();
        var stage = layout.stage();

        assertThat(board.width()).isGreaterThan(columns * COLUMN * layout.fontSize());
        assertThat(board.height()).isGreaterThan(rows * BoardLayout.LINE * layout.fontSize());
        assertThat(board.x() + board.width()).isLessThanOrEqualTo(width);
        assertThat(board.y() + board.height()).isLessThanOrEqualTo(height);
        assertThat(board.x() >= stage.width() || board.y() >= stage.height()).isTrue();
        assertThat(stage.width() * stage.height()).isGreaterThan(0.6 * width * height);
      }
    }
  }

  @Test
  void shortLinesStandBesideTheStageAndFewLongOnesBelowIt() {
    var area = new Box(0, 0, 1366, 560);

    assertThat(BoardLayout.of(area, 24 * COLUMN, 8, false, EM).stage().height()).isEqualTo(560);
    assertThat(BoardLayout.of(area, 60 * COLUMN, 2, false, EM).stage().width()).isEqualTo(1366);
  }
}
