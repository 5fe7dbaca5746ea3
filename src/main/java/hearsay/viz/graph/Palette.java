package hearsay.viz.graph;

/// The colours of the painted layers, ARGB. The same as those of the same names in `hearsay.css`,
/// which styles the controls: a painter can't look a colour up in a style sheet once per dot.
///
/// @param ink frames and text, @param background also around dots @param muted small frames
/// @param link open links, @param down links of a crashed node
/// @param cut severed links and losses, @param accent pulses and what the mouse is about to do
/// @param good what is agreed on, @param surface of a card, @param line around it
public record Palette(
    int ink,
    int background,
    int muted,
    int link,
    int down,
    int cut,
    int accent,
    int good,
    int surface,
    int line) {
  private static final Palette LIGHT =
      new Palette(
          0xFF1F2328,
          0xFFF6F8FA,
          0xFF59636E,
          0xFFAFB8C1,
          0xFFB8C0C8,
          0xFFD55E00,
          0xFF0072B2,
          0xFF00744F,
          0xFFFFFFFF,
          0xFFD0D7DE);

  private static final Palette DARK =
      new Palette(
          0xFFF0F6FC,
          0xFF0D1117,
          0xFF9DA5AE,
          0xFF59636E,
          0xFF4A525C,
          0xFFF0803C,
          0xFF56B4E9,
          0xFF3DD6A3,
          0xFF1C232C,
          0xFF3D444D);

  /// From the origin of a rumour outward, each step farther from ink, so that grey tells them apart
  /// too.
  private static final int[] HOPS_LIGHT = {
    0xFF08306B, 0xFF0072B2, 0xFF3F9FD6, 0xFF85C5E8, 0xFFB5DDF2
  };

  private static final int[] HOPS_DARK = {
    0xFFE6F5FF, 0xFF9AD3F4, 0xFF56B4E9, 0xFF2A78AA, 0xFF1F5F8A
  };

  private static final int[] GROUPS_LIGHT = {
    0xFF0072B2, 0xFFE69F00, 0xFF009E73, 0xFFCC79A7, 0xFF6E7781, 0xFFB8A200
  };

  private static final int[] GROUPS_DARK = {
    0xFF56B4E9, 0xFFE69F00, 0xFF2BC79A, 0xFFE29AC3, 0xFFB1BAC4, 0xFFF0E442
  };

  /// The colour of a group, from 0 on.
  int group(int group) {
    return (background == DARK.background ? GROUPS_DARK : GROUPS_LIGHT)[group % GroupStyle.COLOURS];
  }

  public static Palette of(boolean isDark) {
    return isDark ? DARK : LIGHT;
  }

  /// The colour of a hop, 0 to [CardLight#LAST_HOP_COLOUR].
  int hop(int hop) {
    return (background == DARK.background ? HOPS_DARK : HOPS_LIGHT)[hop];
  }
}
