package hearsay.teach.lesson.file;

import java.util.List;
import java.util.stream.Stream;

/// The required and optional keys of each section of a lesson file. They must match the JSON
/// schema.
@SuppressWarnings("ImmutableEnumChecker") // the lists are unmodifiable
enum KnownKeys {
  LESSON(
      "format id title minutes idea steps",
      "kind misconception teacher needs vary claims wrong show terms exam reference harm"),
  TERM("term definition", ""),
  EXAM("question answer", ""),
  NEEDS("", "rule delivery nodes names topology log hop gossip seed"),
  STEP("say", "unlock do until turn ask highlight hide-status labels"),
  TURN("goal", "hints solution not-enough mistakes"),
  ASK("form reveal", "text vote options answer why-literal"),
  OPTION("text", "right by because world"),
  REVEAL("say", "do until labels"),
  WORLD("", "rule delivery topology log gossip do"),
  REMARK("when says", ""),
  CLAIM("id says holds", ""),
  WRONG("fails", "rule delivery topology log gossip do");

  private final List<String> required;
  private final List<String> keys;

  KnownKeys(String required, String optional) {
    this.required = words(required).toList();
    this.keys = Stream.concat(words(required), words(optional)).toList();
  }

  private static Stream<String> words(String text) {
    return Stream.of(text.split(" ")).filter(word -> !word.isEmpty());
  }

  List<String> required() {
    return required;
  }

  List<String> keys() {
    return keys;
  }
}
