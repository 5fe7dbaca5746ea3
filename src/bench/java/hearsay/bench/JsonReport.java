package hearsay.bench;

import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The figures for programs: one object with the machine and a list of figures, numbers in their
/// unit and null where there is none.
final class JsonReport {
  private static final JsonMapper MAPPER = new JsonMapper();

  private JsonReport() {}

  static String of(Machine machine, List<Figure> figures, List<Failure> failures) {
    var report = MAPPER.createObjectNode();
    report
        .putObject("machine")
        .put("cores", machine.cores())
        .put("java", machine.java())
        .put("system", machine.system())
        .put("heapMebibytes", machine.heapMebibytes());
    var list = report.putArray("figures");
    figures.forEach(figure -> list.add(json(figure)));
    var failed = report.putArray("failures");
    failures.forEach(failure ->
        failed.addObject().put("benchmark", failure.benchmark()).put("reason", failure.reason()));
    return MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(report);
  }

  private static JsonNode json(Figure figure) {
    return MAPPER
        .createObjectNode()
        .put("name", figure.name())
        .put("journal", figure.journal().word())
        .put("unit", figure.unit().symbol())
        .put("measured", figure.measured())
        .putNull("floor") // kept for existing readers, as is "ratio"
        .putNull("ratio")
        .put("note", figure.note());
  }
}
