package hearsay.cluster.settings;

import hearsay.base.text.Texts;
import hearsay.journal.event.Link;
import java.util.Optional;

/// Factory for exceptions that reject a cluster command with a localised message.
public final class CommandRefusal {
  private static final Texts TEXTS = Texts.of(CommandRefusal.class);

  private CommandRefusal() {}

  public static IllegalArgumentException noNode(String name) {
    return because("refused.node", name);
  }

  public static IllegalArgumentException noLink(Link link) {
    return because("refused.link", link.from(), link.to());
  }

  public static IllegalArgumentException because(String key, Object... parts) {
    return new IllegalArgumentException(TEXTS.get(key, parts));
  }

  /// Refuses the command if there is a reason, which is a message for the user.
  public static void throwIfPresent(Optional<String> reason) {
    if (reason.isPresent()) {
      throw new IllegalArgumentException(reason.get());
    }
  }
}
