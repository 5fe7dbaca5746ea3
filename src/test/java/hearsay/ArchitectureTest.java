package hearsay;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import hearsay.base.contract.Contract;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;

/// The rooms of the house and which doors are open. A rule for a room without classes fails.
@Tag("long")
class ArchitectureTest {
  private static final List<String> PURE =
      List.of(
          "engine.crdt",
          "engine.rule",
          "engine.protocol",
          "engine.node",
          "engine.fault",
          "verify.simulation",
          "engine.wal.format");

  private static final String[] STARTS_THREADS = {
    "hearsay.base.concurrent..",
    "hearsay.engine.runtime..",
    "hearsay.engine.server..",
    "hearsay.engine.net.transport..",
    "hearsay.engine.net.discovery..",
    "hearsay.engine.wal..",
    "hearsay.teach.vote..",
    "hearsay.teach.classroom..",
    "hearsay.cluster..",
    "hearsay.verify.conformance..",
    "hearsay.verify.rule.check..",
    "hearsay.verify.rule.program.."
  };

  private static final String[] TOOLKIT = {
    "javafx..", "com.sun.javafx..", "atlantafx..", "org.kordamp.."
  };

  private static final Set<String> THREAD_STARTING_TYPES =
      Set.of(
          "java.lang.Thread",
          "java.lang.Thread$Builder",
          "java.lang.Thread$Builder$OfPlatform",
          "java.lang.Thread$Builder$OfVirtual",
          "java.util.Timer",
          "java.util.concurrent.Executors",
          "java.util.concurrent.ForkJoinPool",
          "java.util.concurrent.ScheduledThreadPoolExecutor",
          "java.util.concurrent.ThreadPoolExecutor");

  private static JavaClasses main;

  @BeforeAll
  static void readMainClasses() {
    var classes = Contract.class.getProtectionDomain().getCodeSource().getLocation();
    main = new ClassFileImporter().importUrl(classes);

    assertThat(main.contain(Contract.class)).as("the main classes are read").isTrue();
  }

  /// What a room may import of ours; itself goes without saying. A room of the table with rows for
  /// rooms inside it is checked with them.
  record Room(String name, List<String> mayImport) {
    static Room of(String name, String rooms) {
      return new Room(name, List.of(rooms.split(" ")));
    }

    static String pattern(String room) {
      return "hearsay." + room + "..";
    }

    String[] open() {
      return Stream.concat(Stream.of(name), mayImport.stream())
          .map(Room::pattern)
          .toArray(String[]::new);
    }

    @Override
    public String toString() {
      return name;
    }
  }

  private static final String EVENT =
      "base.contract engine.crdt engine.protocol engine.node engine.fault base.text";
  private static final String LAB =
      "base.contract engine.crdt engine.protocol engine.node engine.fault base.text base.file"
          + " base.concurrent journal cluster story run teach.lesson verify.simulation teach.vote"
          + " teach.classroom teach.practice teach.course base.platform";
  private static final String VIEW = LAB + " ui.model ui.draw ui.control";

  static Stream<Room> rooms() {
    return Stream.of(
        Room.of("base.contract", "base.contract"),
        Room.of("engine.crdt", "base.contract"),
        Room.of("engine.protocol", "base.contract engine.crdt"),
        Room.of("engine.rule", "base.contract engine.crdt"),
        Room.of("engine.node", "base.contract engine.crdt engine.rule engine.protocol"),
        Room.of("engine.fault", "base.contract engine.protocol"),
        Room.of("base.text", "base.contract"),
        Room.of("base.concurrent", "base.contract"),
        Room.of("base.file", "base.contract base.text base.concurrent base.platform"),
        Room.of("base.platform", "base.contract"),
        Room.of("engine.net.tls", "base.contract base.text base.file"),
        Room.of(
            "engine.net.http", "base.contract base.platform base.text base.file engine.net.tls"),
        Room.of("teach.vote", "base.contract engine.net.http"),
        Room.of(
            "verify.conformance",
            "base.contract engine.net.tls engine.crdt engine.protocol engine.net.http base.text"),
        Room.of("teach.classroom", "base.contract base.text engine.net.http engine.net.tls"),
        Room.of(
            "engine.net.transport",
            "base.contract base.concurrent engine.protocol engine.fault base.text engine.net.tls"),
        Room.of(
            "engine.net.discovery",
            "base.contract engine.protocol engine.net.http base.text engine.net.tls"),
        Room.of("engine.wal", "base.contract base.file engine.crdt"),
        Room.of("engine.wal.format", "base.contract engine.crdt"),
        Room.of(
            "engine.runtime",
            "base.contract engine.crdt engine.protocol engine.node engine.fault base.text"
                + " engine.net.tls engine.net.http engine.net.transport engine.net.discovery"
                + " engine.wal engine.rule base.concurrent"),
        Room.of("engine.server", "base engine"),
        Room.of(
            "verify.maelstrom",
            "base.contract engine.crdt engine.protocol engine.node base.text engine.net.http"
                + " engine.net.transport engine.wal"),
        Room.of("journal", EVENT + " base.file base.concurrent"),
        Room.of("journal.event", EVENT),
        Room.of("journal.snapshot", EVENT + " journal.event journal.sides"),
        Room.of(
            "journal.verdict",
            EVENT + " journal.event journal.sides journal.snapshot journal.fold journal.text"),
        Room.of(
            "cluster",
            "base.contract engine.crdt engine.protocol engine.node engine.fault base.text"
                + " engine.net.tls engine.net.http engine.net.transport engine.net.discovery"
                + " engine.wal engine.runtime engine.server engine.rule journal base"),
        Room.of(
            "run", "base engine.crdt engine.rule engine.node engine.fault journal cluster story"),
        Room.of("story", "base engine.crdt engine.rule engine.node engine.fault journal cluster"),
        Room.of(
            "verify.simulation",
            "base.contract engine.crdt engine.protocol engine.node engine.fault base.text journal"
                + " engine.runtime"
                + " engine.wal"),
        Room.of(
            "verify.rule",
            "base engine.crdt engine.rule engine.node engine.runtime journal cluster story"),
        Room.of(
            "teach.lesson",
            "base.contract engine.crdt engine.protocol engine.fault base.text base.file"
                + " base.concurrent journal cluster story run verify.simulation verify.rule"
                + " engine.node.quorum engine.node.gossip"),
        Room.of(
            "teach.practice",
            "base engine.crdt engine.rule engine.protocol engine.node journal cluster story"
                + " run teach.lesson"),
        Room.of("teach.course", "base story teach.lesson teach.practice"),
        Room.of("ui.model", LAB + " engine.rule verify.rule"),
        Room.of("ui.draw", "base.contract base.text ui.model"),
        Room.of("ui.control", "base.contract base.text ui.model ui.draw"),
        Room.of("ui.graph", VIEW),
        Room.of("ui.spacetime", VIEW),
        Room.of("ui.chart", VIEW),
        Room.of("ui.inspector", VIEW),
        Room.of("ui.timeline", VIEW),
        Room.of("ui.faults", VIEW),
        Room.of("ui.lesson", VIEW),
        Room.of("ui.export.picture", VIEW + " ui.graph ui.spacetime"),
        Room.of("ui.practice", VIEW + " ui.spacetime"),
        Room.of("ui.export.sheet", VIEW + " ui.spacetime ui.export.picture"),
        Room.of("ui.export.page", VIEW + " ui.graph ui.spacetime ui.chart"),
        Room.of(
            "ui.shell",
            VIEW
                + " ui.graph ui.spacetime ui.chart ui.inspector ui.timeline ui.faults"
                + " ui.lesson ui.practice ui.export.picture ui.export.page"),
        Room.of(
            "ui.tour",
            VIEW + " ui.shell ui.graph ui.spacetime ui.inspector ui.timeline ui.export.picture"));
  }

  @ParameterizedTest
  @MethodSource("rooms")
  void roomImportsOnlyWhatItMay(Room room) {
    check(
        noClasses()
            .that()
            .resideInAPackage(Room.pattern(room.name()))
            .should()
            .dependOnClassesThat(
                resideInAPackage("hearsay..")
                    .and(not(resideInAnyPackage(room.open())))
                    // A detail is plain data, which every package may create.
                    .and(not(named("hearsay\\.base\\.text\\.Detail"))))
            .because("the table of rooms lets " + room.name() + " import no other of ours"));
  }

  @Test
  void everyClassLivesInARoom() {
    var patterns =
        Stream.concat(rooms().map(Room::name), Stream.of("cli"))
            .map(Room::pattern)
            .toArray(String[]::new);

    check(
        classes()
            .that(not(describe("the module's descriptor", ArchitectureTest::isModuleInfo)))
            .should()
            .resideInAnyPackage(patterns)
            .because("a package that the table of rooms does not know has no rules"));
  }

  @Test
  void noLayerDependsOnAHigherOne() {
    var layers =
        Stream.of(
                "base", "engine", "journal", "cluster", "story", "run", "verify", "teach", "ui",
                "cli")
            .map(Room::pattern)
            .toList();
    for (int i = 1; i < layers.size(); i++) {
      check(
          noClasses()
              .that()
              .resideInAPackage(layers.get(i - 1))
              .should()
              .dependOnClassesThat()
              .resideInAnyPackage(layers.subList(i, layers.size()).toArray(String[]::new)));
    }
  }

  @Test
  void filesAreRenamedAndDeletedThroughHeldFiles() {
    check(
        noClasses()
            .that(not(named("hearsay\\.base\\.file\\.HeldFiles")))
            .should()
            .accessTargetWhere(
                describe(
                    "a file is renamed or deleted",
                    access ->
                        access.getTargetOwner().getName().equals("java.nio.file.Files")
                            && access.getName().matches("move|delete.*")))
            .because("on Windows, a virus scanner may hold the file for a moment"));
  }

  @Test
  void packagesFormNoCycles() {
    check(
        slices()
            .matching("hearsay.(**)")
            .should()
            .beFreeOfCycles()
            .because("rooms that need each other are one room"));
  }

  @ParameterizedTest
  @FieldSource("PURE")
  void pureRoomTouchesNoNetworkNoDiskAndNoThread(String room) {
    check(
        noClasses()
            .that()
            .resideInAPackage(Room.pattern(room))
            .should()
            .dependOnClassesThat(
                resideInAnyPackage(
                        "java.net..",
                        "java.nio.channels..",
                        "java.nio.file..",
                        "java.util.concurrent..")
                    .and(not(nameOfFile(room)))
                    .or(named("java\\.io\\.(File.*|RandomAccessFile|Console|Piped.*)"))
                    .or(named("java\\.lang\\.(Thread|ThreadLocal|Process|Runtime)(\\$.*)?"))
                    .or(named("java\\.util\\.Timer(Task)?")))
            .because("the same input must give the same output, so that every bug replays"));
  }

  @ParameterizedTest
  @FieldSource("PURE")
  void pureRoomReadsNoClock(String room) {
    check(
        noClasses()
            .that()
            .resideInAPackage(Room.pattern(room))
            .should()
            .accessTargetWhere(
                describe(
                    "the system clock is read",
                    access ->
                        isCall(access, "java.lang.System", "nanoTime", "currentTimeMillis")
                            || access.getTargetOwner().getPackageName().equals("java.time")
                                && access.getName().equals("now")))
            .orShould()
            .dependOnClassesThat(named("java\\.time\\.(Clock|InstantSource)|java\\.util\\.Date"))
            .because("time comes in with the event, so that a run can be virtual and repeated"));
  }

  @ParameterizedTest
  @FieldSource("PURE")
  void pureRoomUsesNoUnseededChance(String room) {
    check(
        noClasses()
            .that()
            .resideInAPackage(Room.pattern(room))
            .should()
            .accessTargetWhere(
                describe("chance has no seed", ArchitectureTest::isUnseededRandomness))
            .orShould()
            .dependOnClassesThat(named("java\\.security\\.SecureRandom"))
            .because("randomness is injected, so that a seed replays a run"));
  }

  @Test
  void javaFxStaysInTheLabAndItsViews() {
    check(
        noClasses()
            .that()
            .resideOutsideOfPackages("hearsay.ui..")
            .should()
            .dependOnClassesThat(resideInAnyPackage(TOOLKIT))
            .because("nodes, lessons and simulations run where no window can"));
  }

  @Test
  void labKnowsPropertiesButNoScene() {
    check(
        noClasses()
            .that()
            .resideInAPackage("hearsay.ui.model..")
            .should()
            .dependOnClassesThat(
                resideInAnyPackage(TOOLKIT)
                    .and(
                        not(
                            resideInAnyPackage(
                                "javafx.beans..", "javafx.collections..", "javafx.util.."))))
            .because("what the window shows and can do is tested without a toolkit"));
  }

  @Test
  void viewModelsAndLayoutsKnowNoControls() {
    check(
        noClasses()
            .that(named("hearsay\\..*(ViewModel|Layout)(\\$.*)?"))
            .should()
            .dependOnClassesThat()
            .resideInAPackage("javafx.scene..")
            .because("what a view decides is tested without a toolkit"));
  }

  @Test
  void threadsStartOnlyWhereTheyAreOwned() {
    check(
        noClasses()
            .that()
            .resideOutsideOfPackages(STARTS_THREADS)
            .should()
            .accessTargetWhere(describe("a thread is started", ArchitectureTest::startsAThread))
            .because(
                "a thread needs an owner who stops it; others use a SerialExecutor or are handed"
                    + " one"));
  }

  @Test
  void consoleAndExitBelongToTheCommands() {
    check(
        noClasses()
            .that()
            .resideOutsideOfPackage("hearsay.cli..")
            .should()
            .accessTargetWhere(describe("the console is used", ArchitectureTest::isStandardStream))
            .orShould()
            .accessTargetWhere(
                describe(
                    "the process is ended or a stack trace printed",
                    access ->
                        isCall(access, "java.lang.System", "exit")
                            || isCall(access, "java.lang.Runtime", "exit", "halt")
                            || access.getName().equals("printStackTrace")))
            .because("a library that prints or exits takes that choice from its caller"));
  }

  private static void check(ArchRule rule) {
    rule.check(main);
  }

  private static DescribedPredicate<JavaClass> named(String pattern) {
    return describe("named " + pattern, type -> type.getName().matches(pattern));
  }

  /// A simulated disk is asked for files by their paths, and touches none.
  private static DescribedPredicate<JavaClass> nameOfFile(String room) {
    return describe(
        "a file's mere name",
        type -> room.equals("verify.simulation") && type.getName().equals("java.nio.file.Path"));
  }

  private static boolean isModuleInfo(JavaClass type) {
    return type.getName().endsWith("module-info");
  }

  private static boolean isStandardStream(JavaAccess<?> access) {
    return access.getTargetOwner().getName().equals("java.lang.System")
        && Set.of("out", "err").contains(access.getName());
  }

  private static boolean isCall(JavaAccess<?> access, String owner, String... methods) {
    return access.getTargetOwner().getName().equals(owner)
        && List.of(methods).contains(access.getName());
  }

  private static boolean isUnseededRandomness(JavaAccess<?> access) {
    var owner = access.getTargetOwner().getName();
    var hasNoArguments = parameters(access) == 0;
    return switch (owner) {
      case "java.util.Random", "java.util.SplittableRandom" ->
          isConstructor(access) && hasNoArguments;
      case "java.lang.Math", "java.lang.StrictMath" -> access.getName().equals("random");
      case "java.util.UUID" -> access.getName().equals("randomUUID");
      case "java.util.Collections" -> access.getName().equals("shuffle") && parameters(access) == 1;
      case "java.util.random.RandomGenerator" ->
          List.of("getDefault", "of").contains(access.getName());
      case "java.util.random.RandomGeneratorFactory" ->
          access.getName().equals("create") && hasNoArguments;
      default -> false;
    };
  }

  private static boolean startsAThread(JavaAccess<?> access) {
    var owner = access.getTargetOwner().getName();
    var name = access.getName();
    return THREAD_STARTING_TYPES.contains(owner)
            && (isConstructor(access) || name.matches("start.*|unstarted|new.*|of.*|commonPool"))
        || owner.equals("java.util.concurrent.CompletableFuture")
            && name.endsWith("Async")
            && !access.getTarget().getFullName().endsWith("Executor)")
        || owner.equals("java.util.concurrent.StructuredTaskScope") && name.equals("open")
        || name.matches("parallel(Stream)?") && owner.startsWith("java.util.");
  }

  private static boolean isConstructor(JavaAccess<?> access) {
    return access.getName().equals("<init>");
  }

  private static int parameters(JavaAccess<?> access) {
    return access.getTarget() instanceof CodeUnitAccessTarget called
        ? called.getRawParameterTypes().size()
        : -1;
  }
}
