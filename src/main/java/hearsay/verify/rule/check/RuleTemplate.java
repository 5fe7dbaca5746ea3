package hearsay.verify.rule.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.Objects;

/// A first rule file. It runs, but breaks a property, and each counterexample suggests a next step.
public enum RuleTemplate {
  COUNTER,
  CART;

  public String keyword() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// Creates the file. The test for an existing file and the creation are one atomic step.
  ///
  /// @throws java.nio.file.FileAlreadyExistsException if the name is taken, even by a broken link
  public void write(Path file) throws IOException {
    try (var template = RuleTemplate.class.getResourceAsStream(keyword() + ".py")) {
      var bytes = Objects.requireNonNull(template).readAllBytes();
      Files.write(file, bytes, StandardOpenOption.CREATE_NEW);
    }
  }
}
