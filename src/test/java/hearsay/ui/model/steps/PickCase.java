package hearsay.ui.model.steps;

import java.util.List;

/// When a pick counts. The window and a story's web page are both tested with these cases.
///
/// @param moves begin and end at a question of the [#STORY]: `>` is *Next*, `<` is *Back*, a letter
///   picks a choice, and a digit goes to that scene
/// @param pick the letter of the choice that is then picked, if any
public record PickCase(String moves, String pick, boolean isFixed) {
  /// The first scene ends with a question that has no experiment. The second repeats a question.
  public static final String STORY =
      """
      scene: One like
      nodes 2; manual off
      ask: What will n2 show?
      wrong: None
      right: One
      wrong: Two
      n1+1
      say: It shows one.
      ask: Will it stay so?
      right: Yes
      wrong: No
      scene: Another like
      nodes 2; manual off
      ask: What will n2 show?
      wrong: None
      right: One
      wrong: Two
      n1+1
      say: It shows one.
      """;

  public static List<PickCase> all() {
    return List.of(
        new PickCase("a b", "B", false),
        new PickCase("a e", "A", false),
        new PickCase("a < > b", "B", false),
        new PickCase("a > < b", "A", true),
        new PickCase("a > b <", "A", true),
        new PickCase("a > > < < b", "A", true),
        new PickCase("a > < < > b", "A", true),
        // Passed without a pick
        new PickCase("> <", "", false),
        new PickCase("> < a b", "B", false),
        new PickCase("> > < < a", "A", false),
        new PickCase("> < a > < b", "A", true),
        new PickCase("> a b <", "A", true),
        new PickCase("> > a < <", "", false),
        // Other questions and scenes
        new PickCase("a > > >", "", false),
        new PickCase("> > > a > < b", "A", true),
        new PickCase("a > 2 >", "", false),
        new PickCase("a 2 > > 1 > b", "B", false),
        new PickCase("a > 2 1 > b", "A", true),
        new PickCase("2 > a 1 > > 2 > b", "B", false));
  }

  public List<String> eachMove() {
    return List.of(moves.split(" "));
  }
}
