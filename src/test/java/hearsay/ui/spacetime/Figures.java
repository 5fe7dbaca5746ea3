package hearsay.ui.spacetime;

import hearsay.engine.crdt.Rule;
import hearsay.journal.file.Recording;
import hearsay.journal.spacetime.EventLabels;
import hearsay.story.Stories;
import hearsay.story.StoryException;
import hearsay.ui.spacetime.OffscreenDiagramView.DisplayOptions;
import hearsay.ui.spacetime.layout.DiagramFrame;
import hearsay.ui.spacetime.layout.DiagramLabel;
import hearsay.ui.spacetime.layout.Labelling;
import java.io.IOException;
import java.util.List;

/// Lays out whole recordings as an export does.
final class Figures {
  static final String NINE_MESSAGES =
      "n1+1>m1 n4+1>m2 m1>n2 n2>m3 m2>n3 n3-1>m4 m3>n4 n1>m5 m4>n1 n4>m6 m5>n3 n2+1>m7 m6>n2"
          + " n3>m8 m7>n1 n1>m9 m8>n4 m9>n3";

  private Figures() {}

  static Recording record(Rule rule, String story) throws IOException, StoryException {
    return Stories.record(rule, story);
  }

  static DiagramFrame frame(Recording session, EventLabels labels) {
    return frame(session, labels, false);
  }

  static DiagramFrame frame(Recording session, EventLabels labels, boolean isBlank) {
    var journal = session.journal();
    var look = DisplayOptions.DEFAULT.withLabels(Labelling.of(labels, isBlank).forPrint(false));
    return new OffscreenDiagramView(
            journal, session.rows(), List.of(), 0, journal.end(), look, false, 0, 0)
        .frame(journal.end());
  }

  /// Returns the labels of the events, from left to right.
  static List<String> eventLabels(DiagramFrame frame) {
    return frame.labels().stream().filter(DiagramLabel::isOfEvent).map(DiagramLabel::text).toList();
  }

  static List<String> texts(DiagramFrame frame) {
    return frame.labels().stream().map(DiagramLabel::text).toList();
  }
}
