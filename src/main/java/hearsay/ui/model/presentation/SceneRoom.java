package hearsay.ui.model.presentation;

import hearsay.story.Press;
import java.util.List;
import java.util.Objects;

/// What a scene's choices and boards need at most. Views keep that room, so that the stage stays
/// still from one to the next.
///
/// @param questions only their size may be shown
/// @param boardLines the lines of all its boards, of which only the size may be shown
/// @param boardRows the most lines on one board
public record SceneRoom(List<Press.Question> questions, List<String> boardLines, int boardRows) {
  static final SceneRoom NONE = of(List.of());

  public SceneRoom {
    questions = List.copyOf(questions);
    boardLines = List.copyOf(boardLines);
  }

  static SceneRoom of(List<Press> scene) {
    var boards = scene.stream().map(it -> it.board().lines()).distinct().toList();
    return new SceneRoom(
        scene.stream().map(Press::question).filter(Objects::nonNull).distinct().toList(),
        boards.stream().flatMap(List::stream).toList(),
        boards.stream().mapToInt(List::size).max().orElse(0));
  }
}
