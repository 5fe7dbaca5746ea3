package hearsay.ui.inspector.content;

import hearsay.base.text.ProcessNames;
import java.util.List;

/// The inspector's complete content. It is an immutable value, so the pane can compare it with the
/// previous content and update only the parts that changed.
///
/// @param state a short status such as "running", or empty
/// @param tone the style of the status
public record Inspection(
    String title,
    String subtitle,
    String state,
    Tone tone,
    List<Section> sections,
    List<Action> actions) {
  public Inspection {
    sections = List.copyOf(sections);
    actions = List.copyOf(actions);
  }

  public static final Inspection NONE =
      new Inspection("", "", "", Tone.PLAIN, List.of(), List.of());

  /// Puts a story's names into every text but those of an encoded message.
  public Inspection with(ProcessNames names) {
    if (names.isEmpty()) {
      return this;
    }
    return new Inspection(
        names.in(title),
        names.in(subtitle),
        names.in(state),
        tone,
        sections.stream().map(it -> it.with(names)).toList(),
        actions.stream()
            .map(it -> new Action(names.in(it.label()), it.command(), it.isEnabled()))
            .toList());
  }

  /// Returns content that only explains why the selection has no details.
  public static Inspection notice(String title, String subtitle, String text) {
    var sections = List.of(Section.of("", Row.text(text)));
    return new Inspection(title, subtitle, "", Tone.QUIET, sections, List.of());
  }
}
