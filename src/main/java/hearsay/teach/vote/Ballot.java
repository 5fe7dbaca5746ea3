package hearsay.teach.vote;

import java.util.List;

/// The question and options that phones show in one voting round. `language` is a language tag.
public record Ballot(String language, String question, List<String> options) {
  public Ballot {
    options = List.copyOf(options);
  }
}
