package hearsay.verify.rule.check;

import hearsay.base.file.Resources;
import hearsay.verify.rule.program.RuleProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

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
          case COUNTER -> Resources.text(RuleTemplate.class, "counter.py");
          case CART -> Resources.text(RuleTemplate.class, "cart.py");
          case PLAIN_JAVA_COUNTER -> Resources.text(RuleTemplate.class, "counter.java.txt");
          case PLAIN_JAVA_CART -> Resources.text(RuleTemplate.class, "cart.java.txt");
          case JAVA_COUNTER -> Resources.text(RuleProgram.class, "Counter.java.txt");
        };
    Files.writeString(file, source, StandardOpenOption.CREATE_NEW);
  }
}
