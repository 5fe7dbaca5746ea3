package hearsay;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A new data type must be a compile error wherever it needs handling. A comparison, an
/// `instanceof` or a cast would accept it silently, so code must switch or ask the data type.
@Tag("long")
class DataTypeBranchesTest {
  private static final Path ROOT = Path.of("src/main/java/hearsay");

  private static final String CONSTANT =
      "(?<![\\w.])(?:Rule|DataType)\\.(?:PN|VERSIONED|CART|LWW|SIBLINGS|OR_SET)\\b";
  private static final String STATE = "(?:PnCounter|VersionedCounter|CounterState|CartState)";

  private static final Pattern BRANCH =
      Pattern.compile(
          String.join(
              "|",
              "[=!]=\\s*" + CONSTANT,
              CONSTANT + "\\s*(?:[=!]=|\\.equals\\()",
              "\\.equals\\(\\s*" + CONSTANT,
              "instanceof\\s+" + STATE + "\\b",
              "\\(" + STATE + "\\)\\s*[\\w(]",
              STATE + "\\.class(?:::|\\.)(?:isInstance|cast)"));

  /// The ways to ask whether a rule is operation-based.
  private static final Pattern ASKS_FOR_OPERATIONS =
      Pattern.compile(
          String.join(
              "|",
              "\\bisOperationBased\\b",
              "deliveryOrder\\(\\)\\s*\\.is(?:Present|Empty)",
              "Rule\\.OPERATIONS(?:\\.|::)contains",
              "[=!]=\\s*Rule(?:Family)?\\.OPERATION"));

  private static final int MAX_UI_FILES_THAT_ASK = 3;

  private static final Pattern COMMENT = Pattern.compile("(?m)^\\s*//.*");

  /// The states themselves, and code that other data types cannot reach because an exhaustive
  /// switch chooses it or because its feature refuses them before it starts.
  private static final List<String> SINGLE_TYPE =
      List.of(
          "engine/crdt/",
          "journal/snapshot/LostUpdates.java",
          "journal/verdict/VersionedConvergenceCheck.java");

  private static final List<String> branches = new ArrayList<>();
  private static final List<String> askingForOperations = new ArrayList<>();

  @BeforeAll
  static void findBranches() throws IOException {
    try (var files = Files.walk(ROOT)) {
      for (var file : files.filter(Files::isRegularFile).toList()) {
        var name = ROOT.relativize(file).toString().replace('\\', '/');
        var code = COMMENT.matcher(Files.readString(file)).replaceAll("");
        BRANCH.matcher(code).results().forEach(found -> branches.add(name + ": " + found.group()));
        if (ASKS_FOR_OPERATIONS.matcher(code).find()) {
          askingForOperations.add(name);
        }
      }
    }
  }

  @Test
  void sharedCodeSwitchesOnTheDataTypeOrAsksIt() {
    assertThat(branches)
        .filteredOn(branch -> SINGLE_TYPE.stream().noneMatch(branch::startsWith))
        .isEmpty();
  }

  /// A view should draw a description, or ask the rule for the property that matters to it.
  @Test
  void fewViewsAskWhetherARuleIsOperationBased() {
    assertThat(askingForOperations)
        .filteredOn(name -> name.startsWith("ui/"))
        .hasSizeLessThanOrEqualTo(MAX_UI_FILES_THAT_ASK);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rule.isOperationBased()",
        "Rule::isOperationBased",
        "rule.deliveryOrder()\n .isPresent()",
        "Rule.OPERATIONS.contains(rule)",
        "rule == Rule.OPERATIONS_ARRIVAL",
        "rule.family() != RuleFamily.OPERATION_COUNTER"
      })
  void questionAboutOperationsIsRecognised(String code) {
    assertThat(code).containsPattern(ASKS_FOR_OPERATIONS);
  }

  @Test
  void everyExceptionIsStillNeeded() {
    assertThat(SINGLE_TYPE)
        .allMatch(path -> branches.stream().anyMatch(branch -> branch.startsWith(path)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rule == Rule.PN",
        "type\n != DataType.CART",
        "Rule.LWW == rule",
        "rule.equals(Rule.OR_SET)",
        "state instanceof CartState cart",
        "((PnCounter) state).size()",
        "PnCounter.class::isInstance"
      })
  void silentBranchIsRecognised(String code) {
    assertThat(code).containsPattern(BRANCH);
  }
}
