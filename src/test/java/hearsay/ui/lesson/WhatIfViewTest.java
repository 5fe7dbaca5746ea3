package hearsay.ui.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.text.GossipText;
import hearsay.teach.lesson.AlternativeSetup;
import java.util.List;
import org.junit.jupiter.api.Test;

class WhatIfViewTest {
  @Test
  void namesTheGossipOfAScenario() {
    var mode = new GossipMode(GossipStyle.PUSH, 4, 0);
    var scenario = new AlternativeSetup(null, null, null, mode, List.of());

    assertThat(WhatIfView.differences(scenario)).isEqualTo(GossipText.of(mode));
  }
}
