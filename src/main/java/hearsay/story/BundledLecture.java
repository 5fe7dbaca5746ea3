package hearsay.story;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Locale;
import java.util.Objects;

/// The lectures that come with Hearsay. They are in English only.
public enum BundledLecture {
  REPLICAS("Replicas, CRDTs and CAP"),
  GOSSIP("Gossip"),
  TIME("Time and order"),
  INSIDE("Inside a node");

  private final String title;

  BundledLecture(String title) {
    this.title = title;
  }

  public String title() {
    return title;
  }

  public String id() {
    return name().toLowerCase(Locale.ROOT);
  }

  public String fileName() {
    return id() + StoryFile.EXTENSION;
  }

  /// Reads the lecture from the module's resources, which may block.
  public Lecture read() throws IOException, StoryException {
    try (var in =
        BundledLecture.class.getResourceAsStream("/hearsay/assets/lectures/" + fileName())) {
      return Lecture.parse(
          new String(Objects.requireNonNull(in, fileName()).readAllBytes(), UTF_8));
    }
  }
}
