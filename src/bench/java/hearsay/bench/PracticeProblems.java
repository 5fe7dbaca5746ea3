package hearsay.bench;

import hearsay.bench.CommandTimes.Run;
import hearsay.teach.practice.PracticeTopic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// How long 100 practice problems take as JSON, beside one `rule play` on the checker's model.
record PracticeProblems(Venue venue) implements Benchmark {
  @Override
  public List<Figure> run(Effort effort) throws IOException, InterruptedException {
    var play = new Run("rule play", 0, venue.program(List.of("rule", "play", "pn", "n1+1 n1>n2")));
    var figures = new ArrayList<Figure>();
    for (var topic :
        effort.equals(Effort.QUICK)
            ? List.of(PracticeTopic.LAMPORT)
            : List.of(PracticeTopic.values())) {
      var arguments = List.of("practice", topic.keyword(), "--count", "100", "--json");
      var problems = new Run("100 problems on " + topic.keyword(), 0, venue.program(arguments));
      figures.addAll(CommandTimes.compare(problems, play, effort));
    }
    return figures;
  }
}
