package hearsay.verify.rule.check;

import hearsay.verify.rule.program.RuleExamples;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;

/// A first rule file. All but the last run but break a property, and each counterexample suggests a
/// next step.
public enum RuleTemplate {
  COUNTER,
  CART,
  PLAIN_JAVA_COUNTER,
  PLAIN_JAVA_CART,
  /// A correct PN-counter that speaks the rule protocol by itself.
  JAVA_COUNTER;

  /// Creates the file. The test for an existing file and the creation are one atomic step.
  ///
  /// @throws java.nio.file.FileAlreadyExistsException if the name is taken, even by a broken link
  public void write(Path file) throws IOException {
    var source =
        switch (this) {
          case COUNTER -> resource("counter.py");
          case CART -> resource("cart.py");
          case PLAIN_JAVA_COUNTER -> resource("counter.java.txt");
          case PLAIN_JAVA_CART -> resource("cart.java.txt");
          case JAVA_COUNTER -> RuleExamples.java();
        };
    Files.writeString(file, source, StandardOpenOption.CREATE_NEW);
  }

  private static String resource(String name) throws IOException {
    try (var in = Objects.requireNonNull(RuleTemplate.class.getResourceAsStream(name))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
