package hearsay.teach.lesson.file;

import hearsay.base.text.NearestWord;
import hearsay.journal.event.Command;
import hearsay.teach.lesson.LocalizedText;
import hearsay.teach.lesson.Remark;
import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.file.Problem.Place;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// A YAML mapping with known keys. A missing value is read as empty, and a missing condition is
/// read as true.
record YamlSection(YamlValue mapping, Map<String, YamlValue> values) {
  void check(KnownKeys known) {
    for (var key : values.keySet()) {
      if (!known.keys().contains(key)) {
        var hint = NearestWord.hint(key, known.keys());
        var remedy = hint.isEmpty() ? ": valid keys are " + String.join(", ", known.keys()) : hint;
        mapping.context().fail(mapping.placeOf(key), "unknown key '%s'%s".formatted(key, remedy));
      }
    }
    for (var key : known.required()) {
      if (!values.containsKey(key)) {
        mapping.context().fail(place(), "'%s' is missing: add it here".formatted(key));
      }
    }
  }

  Place place() {
    return mapping.place();
  }

  Optional<YamlValue> find(String key) {
    return Optional.ofNullable(values.get(key));
  }

  boolean has(String key) {
    return values.containsKey(key);
  }

  <T> T get(String key, T otherwise, Function<YamlValue, T> read) {
    return find(key).map(read).orElse(otherwise);
  }

  LocalizedText localizedText(String key) {
    return get(key, LocalizedText.NONE, YamlValue::localizedText);
  }

  String text(String key) {
    return get(key, "", YamlValue::text);
  }

  boolean isOn(String key) {
    return get(key, false, YamlValue::isOn);
  }

  Expression condition(String key) {
    return get(key, Expression.ALWAYS, value -> value.expression(Value.Type.TRUTH));
  }

  List<YamlValue> list(String key) {
    return get(key, List.of(), YamlValue::list);
  }

  List<Remark> remarks(String key) {
    return list(key).stream()
        .map(value -> value.section(KnownKeys.REMARK))
        .map(remark -> new Remark(remark.condition("when"), remark.localizedText("says")))
        .toList();
  }

  List<Command> commands(String key) {
    return list(key).stream().flatMap(value -> value.commands().stream()).toList();
  }
}
