package hearsay.ui.model;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.teach.lesson.play.Phase;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.Lessons.View;
import hearsay.ui.model.settings.LabSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A lesson beside a real cluster, without any toolkit: the test plays it.
public final class PlayedLesson implements AutoCloseable {
  private final PulsedLab lab;
  private final Path file;

  /// @param directory where the lesson's file is to be
  public PlayedLesson(Path directory) throws IOException {
    this(directory, LabSettings.DEFAULT);
  }

  PlayedLesson(Path directory, LabSettings remembered) throws IOException {
    lab = new PulsedLab(new ClusterSettings(3, Rule.PN, Topology.MESH, 0, 1), remembered);
    file = directory.resolve("small.yaml");
  }

  public PulsedLab lab() {
    return lab;
  }

  public Lessons lessons() {
    return lab.model().lessons();
  }

  /// Writes a lesson, and plays it up to its first page.
  ///
  /// @param phase in which that page waits for people
  public void open(String text, Phase phase) throws IOException {
    lessons().opener().open(write(text));
    until(phase);
  }

  Path write(String text) throws IOException {
    return Files.writeString(file, text);
  }

  /// What is shown of it.
  public View.Playing view() {
    return (View.Playing) lessons().viewProperty().get();
  }

  /// Null while none is shown.
  public Phase phase() {
    return lessons().viewProperty().get() instanceof View.Playing(_, var progress)
        ? progress.phase()
        : null;
  }

  public void until(Phase phase) {
    lab.until(() -> phase() == phase);
  }

  /// Lets the answer stand there for as long as a class needs to see it.
  public void seeAnswer() {
    until(Phase.REVEALED);
    lab.sleep(Lessons.REVEAL_HOLD_NANOS);
    lab.pulse();
  }

  @Override
  public void close() {
    lab.close();
  }
}
