package hearsay.ui.model.presentation;

import hearsay.journal.event.Command;
import hearsay.story.Press;
import java.util.List;
import java.util.stream.IntStream;

/// What a scene's questions, boards and panels need at most. Views keep that room, so that the
/// stage stays still from one to the next.
///
/// @param questions only their size may be shown
/// @param boardLines the lines of all its boards, of which only the size may be shown
/// @param boardRows the most lines on one board
public record SceneRoom(
    List<Press.Question> questions, List<String> boardLines, int boardRows, InsideSubject subject) {
  static final SceneRoom NONE = of(List.of(), List.of());

  public SceneRoom {
    questions = List.copyOf(questions);
    boardLines = List.copyOf(boardLines);
  }

  static SceneRoom of(List<Press> scene, List<? extends Command> steps) {
    var boards = scene.stream().map(it -> it.board().rows()).distinct().toList();
    return new SceneRoom(
        IntStream.range(0, scene.size())
            .filter(it -> scene.get(it).kind() == Press.Kind.ASK)
            .mapToObj(it -> ShownPlace.questionAfter(scene.subList(0, it + 1)).orElseThrow())
            .toList(),
        boards.stream().flatMap(List::stream).toList(),
        boards.stream().mapToInt(List::size).max().orElse(0),
        InsideSubject.of(scene, steps));
  }
}
