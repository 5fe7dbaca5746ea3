package hearsay.ui.draw;

/// The ARGB colours of the graph, diagram, charts and scrubber. Painting code cannot look up CSS
/// colours, so each component duplicates the colour of the same name in `hearsay.css`.
///
/// @param ink the colour of messages and text
/// @param muted the colour of redundant messages
/// @param cut the colour of cut links and lost messages
/// @param accent the neutral colour of selections and gesture previews
/// @param good the colour that indicates convergence
/// @param surface the colour of a card's background
/// @param line the colour of a card's border
public record Palette(
    int ink,
    int background,
    int muted,
    int link,
    int cut,
    int accent,
    int good,
    int surface,
    int line) {
  /// The number of distinct node colours.
  public static final int NODE_COLORS = 8;

  private static final Palette LIGHT =
      new Palette(
          0xFF1F2328,
          0xFFF6F8FA,
          0xFF59636E,
          0xFF737D89,
          0xFFD55E00,
          0xFF39434F,
          0xFF00744F,
          0xFFFFFFFF,
          0xFFD0D7DE);

  private static final Palette DARK =
      new Palette(
          0xFFF0F6FC,
          0xFF0D1117,
          0xFF9DA5AE,
          0xFF768290,
          0xFFF0803C,
          0xFFCDD5DE,
          0xFF3DD6A3,
          0xFF1C232C,
          0xFF3D444D);

  /// The light theme's colours for hop counts. The colours are distinguishable even in greyscale.
  private static final int[] HOPS_LIGHT = {
    0xFF08306B, 0xFF0072B2, 0xFF3F9FD6, 0xFF85C5E8, 0xFFB5DDF2
  };

  private static final int[] HOPS_DARK = {
    0xFFE6F5FF, 0xFF9AD3F4, 0xFF56B4E9, 0xFF2A78AA, 0xFF1F5F8A
  };

  private static final int[] NODES_LIGHT = {
    0xFF0055AF, 0xFF825A00, 0xFF3C6E2D, 0xFFB91E87, 0xFF007DA5, 0xFF5A19C3, 0xFF781423, 0xFF4B4B0A
  };

  private static final int[] NODES_DARK = {
    0xFF82B4FA, 0xFFFFD746, 0xFFAAF08C, 0xFFF59BD7, 0xFF6EEBFA, 0xFFA096FF, 0xFFF5968C, 0xFFC8C846
  };

  /// The same hues for the bands of a card, on which ink can be read.
  private static final int[] BANDS_LIGHT = {
    0xFF87B9FF, 0xFFF0C350, 0xFFA0E68C, 0xFFFFC3E1, 0xFF55DCFF, 0xFFC3AADC, 0xFFF09B96, 0xFFBEB95A
  };

  private static final int[] BANDS_DARK = {
    0xFF375FB9, 0xFF78640F, 0xFF007332, 0xFF964187, 0xFF005064, 0xFF5A328C, 0xFF693C3C, 0xFF4B4B00
  };

  private static final int[] GOSSIP_LIGHT = {0xFF0556AE, 0xFFB01A81, 0xFF00696F};
  private static final int[] GOSSIP_DARK = {0xFF5AAEF5, 0xFFF07FC8, 0xFF4FD6CC};

  public static Palette of(boolean isDark) {
    return isDark ? DARK : LIGHT;
  }

  /// The colour of the node with this index, which is ink for a negative one.
  public int node(int index) {
    return index < 0 ? ink : (isDark() ? NODES_DARK : NODES_LIGHT)[index % NODE_COLORS];
  }

  /// The colour of a card's band for the author with this index, which is grey for a negative one.
  public int band(int index) {
    if (index < 0) {
      return isDark() ? 0xFF59636E : 0xFFAAB2BC;
    }
    return (isDark() ? BANDS_DARK : BANDS_LIGHT)[index];
  }

  /// The colour of text on any node colour.
  public int onNode() {
    return isDark() ? background : surface;
  }

  /// The colour of nodes and links that an update reached after `hop` hops (from 0 to 4).
  public int hop(int hop) {
    return (isDark() ? HOPS_DARK : HOPS_LIGHT)[hop];
  }

  /// The colour of a node that spreads an update in gossip rounds, and of a useful call.
  public int spreading() {
    return hop(isDark() ? 2 : 1);
  }

  /// The colour of the style of gossip with this index: that of its curve and its heading.
  public int gossip(int index) {
    return (isDark() ? GOSSIP_DARK : GOSSIP_LIGHT)[index];
  }

  public int cutText() {
    return isDark() ? 0xFFFF9A5C : 0xFFAD4A00;
  }

  public int diagramBackground() {
    return isDark() ? 0xFF161B22 : 0xFFFFFFFF;
  }

  public int diagramPartition() {
    return isDark() ? 0xFF262D37 : 0xFFE9EDF1;
  }

  public int diagramPause() {
    return isDark() ? 0x229DA5AE : 0x1859636E;
  }

  public int chartGrid() {
    return isDark() ? 0xFF2F363F : 0xFFE2E7EC;
  }

  public int chartPartition() {
    return isDark() ? 0x269DA5AE : 0x2059636E;
  }

  public int chartBand() {
    return isDark() ? 0x1EFFFFFF : 0x14000000;
  }

  public int scrubberPartition() {
    return isDark() ? 0x809DA5AE : 0x7059636E;
  }

  public int scrubberPause() {
    return isDark() ? 0x339DA5AE : 0x2B59636E;
  }

  private boolean isDark() {
    return background == DARK.background;
  }
}
