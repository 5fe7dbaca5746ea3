package hearsay.ui.shell.help;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.ui.model.settings.KeyCommand;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionList;
import hearsay.ui.shell.action.ActionSearch;
import hearsay.ui.shell.action.Shortcut;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.input.KeyCode;
import org.jspecify.annotations.Nullable;

/// A titled group of shortcuts or gestures on the help sheet.
record KeyHelp(String title, List<Line> lines) {
  private static final Texts TEXTS = Texts.of(KeyHelp.class, "keys");

  /// A row of the help sheet. `command` is null unless the user can change the key.
  record Line(String keys, String meaning, @Nullable KeyCommand command) {}

  /// The mouse gestures, and the keys whose effect depends on a node or a question.
  static List<KeyHelp> gestures(Rule rule) {
    return List.of(
        switch (rule.type()) {
          case PN, VERSIONED, CUSTOM_COUNTER -> group("count", "click", "minus", "hold", "arrows");
          case CART ->
              rule.hasRemove()
                  ? group("cart", "click", "minus", "hold", "clock", "arrows")
                  : group("cart", "click", "hold", "clock", "arrows");
        },
        group("links", "click", "knife", "menu", "drag"),
        group("lessons", "answer", "link", "commit"),
        group("view", "zoom", "measure", "close"),
        group("remote", "step", "blank", "usual"));
  }

  /// One group per menu, listing the actions that have a shortcut.
  static List<KeyHelp> shortcuts(ActionList actions) {
    return actions.menus().stream()
        .map(menu ->
            new KeyHelp(
                menu.text().get(),
                menu.fixedActions()
                    .filter(action -> !action.shortcuts().isEmpty())
                    .flatMap(KeyHelp::linesOf)
                    .toList()))
        .toList();
  }

  KeyHelp filter(String query) {
    return new KeyHelp(
        title,
        lines.stream()
            .filter(line ->
                ActionSearch.matches(title + " " + line.keys() + " " + line.meaning(), query))
            .toList());
  }

  private static KeyHelp group(String name, String... lines) {
    return new KeyHelp(
        TEXTS.get(name), Stream.of(lines).map(line -> line(name + "." + line)).toList());
  }

  private static Line line(String name) {
    return new Line(
        TEXTS.get(name, Shortcut.control(KeyCode.DIGIT1).text()), TEXTS.get(name + ".does"), null);
  }

  /// Lists an action's first shortcut, and any other that the user can change.
  private static Stream<Line> linesOf(Action action) {
    var others =
        action.shortcuts().stream()
            .skip(1)
            .flatMap(shortcut -> Stream.ofNullable(shortcut.command()))
            .map(it -> new Line(Shortcut.of(it).text(), KeyRebinder.name(it), it));
    return Stream.concat(Stream.of(line(action)), others);
  }

  private static Line line(Action action) {
    var shortcut = action.shortcuts().getFirst();
    return new Line(
        shortcut.text(), action.text().get(), shortcut.hasShift() ? null : shortcut.command());
  }
}
