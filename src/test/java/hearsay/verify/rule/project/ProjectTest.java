package hearsay.verify.rule.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// In a layout, each line is a file and its text. The rule is marked `>`, the helpers that it
/// should get `+`, files between which nothing decides `?`, and all others `-`.
class ProjectTest {
  @TempDir private Path folder;

  static Stream<String> javaLayouts() {
    return Stream.of(
        """
        > src/main/java/edu/shop/Counter.java: package edu.shop; import edu.util.*; import static edu.shop.math.Sums.sum; class Counter { Tally t; edu.more.Dot d; }
        + src/main/java/edu/util/Tally.java: package edu.util; public class Tally { Entry e; }
        + src/main/java/edu/util/Entry.java: package edu.util; record Entry() {}
        - src/main/java/edu/util/Unused.java: package edu.util; class Unused {
        + src/main/java/edu/shop/math/Sums.java: package edu.shop.math; public class Sums {}
        + src/main/java/edu/more/Dot.java: package edu.more; public enum Dot {}
        - src/main/java/module-info.java: module shop {}
        - src/test/java/edu/util/Tally.java: package edu.util; class Tally {}
        """,
        """
        > flat/Counter.java: package shop; import shop.util.Tally; import shop.math.*; class Counter { Sums s; }
        + flat/Tally.java: package shop.util; public class Tally {}
        + flat/math/Sums.java: package shop.math; public class Sums {}
        """,
        """
        > app/src/main/java/shop/Counter.java: package shop; import lib.Tally; class Counter { Dot d; }
        + core/src/main/java/lib/Tally.java: package lib; public class Tally {}
        + app/src/shared/java/shop/Dot.java: package shop; class Dot {}
        - app/target/copy/shop/Dot.java: package shop; class Dot { int old; }
        - pom.xml: <project/>
        """,
        """
        > src/rules/Counter.java: class Counter { Tally t; List<String> l; }
        + src/model/Tally.java: class Tally {}
        - src/week1/List.java: class List {}
        """,
        """
        > Counter.java: import java.util.*; class Counter { Tally t; Vector v; Map m; record Dot() {} String s = "Note"; char c = '"'; } // Note
        + Helpers.java: class Tally {} class Other {}
        + Vector.java: class Vector {}
        - Week1.java: class Map {}
        - Dot.java: class Dot {}
        - Note.java: class Note {}
        """,
        """
        > anna.java: class Counter { Tally t; Dot d; }
        - ben.java: class Counter { static String TYPE = "cart"; } class Tally {}
        - cem/Dot.java: class Dot {}
        """,
        """
        > anna/src/Counter.java: class Counter { Tally t; }
        - ben/src/Tally.java: class Tally {}
        """,
        """
        > Counter.java: class Counter { Tally t; }
        + Tally.java: clas Tally {}
        """);
  }

  static Stream<String> pythonLayouts() {
    return Stream.of(
        """
        > rule.py: import a as b, c.d|from e import (|  f,|  g)|def merge():|  import h
        + a.py: pass
        - b.py: pass
        + c/__init__.py: from . import i
        + c/d.py: from .j.k import x
        + c/i.py: pass
        + c/j/k.py: from ..l import y
        + c/l.py: import rule
        + e/f.py: pass
        - g.py: pass
        + h.py: pass
        """,
        """
        > rule.py: '''|import a|''' # import b|from collections import Counter|import json
        - a.py: pass
        - b.py: pass
        - Counter.py: pass
        - json.py: pass
        """,
        """
        > anna_101_9001_pn_counter.py: from util.tally import x|import g_counter
        + anna_101_9002_tally.py: pass
        - anna_101_9003_my_tally.py: pass
        + anna_101_9004_g_counter.py: pass
        """);
  }

  @ParameterizedTest
  @MethodSource({"javaLayouts", "pythonLayouts"})
  void ruleGetsTheFilesThatItUses(String layout) throws IOException {
    check(layout.lines().toList());
  }

  /// The first name is the rule's, which uses `Tally`. Each case runs in both languages.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          anna_101_9001_Counter        | +anna_101_9002_Tally, -ben_102_9003_Tally, -Tally
          anna_101_9001_Counter        | -ben_102_9003_Tally, -anna_107_9004_Tally
          anna_101_9001_Counter        | +Tally, -ben_102_9003_Tally
          anna_LATE_101_9001_Counter-2 | +anna_LATE_101_9002_Tally-1, -anna_LATE_102_9003_Tally
          anna_LATE_101_9001_Counter   | +anna_101_8002_Tally
          team_1_101_9001_01_Counter   | +team_1_101_9002_Tally, -team_1_102_9003_Tally
          7_11_Counter                 | +7_12_Tally, -8_13_Tally
          anna_101_9001_Counter        | ?anna_101_9002_Tally, ?anna_101_9003_Tally-1
          anna_101_9003_Counter-1      | -anna_101_9001_Counter, -anna_101_9002_Tally, +anna_101_9004_Tally-1
          lab_3_4711_Counter           | -lab_3_4712_Counter, -lab_3_4712_Tally
          lab_3_4711_Counter           | +lab_3_4711_Tally, -lab_3_4712_Counter, -lab_3_4712_Tally
          Ann Lee_5_assignsubmission_file_Counter | +Ann Lee_5_assignsubmission_file_Tally, -Ann Lee_6_assignsubmission_file_Tally
          HW_1_77_attempt_2026-03-01-10-30-00_Counter | -HW_1_78_attempt_2026-03-01-10-30-00_Tally, +HW_1_77_attempt_2026-03-01-10-30-00_Tally(1)
          5-67 - Ann Lee - Mar 1, 2026 1030 AM - Counter | -6-67 - Ben - Tally
          ann_Counter                  | +ann_Tally, -anna_Tally
          ann_lee_Counter              | -ann_Tally, +ann_lee_Tally
          Counter - Ann Lee            | +Tally - Ann Lee, -Tally - Ben Lee
          Counter-4711                 | -Tally-4712
          Counter                      | -ben_Tally, -ben_102_9003_Tally, -Tally_old
          Counter                      | +Tally, -Tally (1), -Tally copy
          Counter (1)                  | +Tally
          Counter (1)                  | -Counter, -Tally, +Tally (1)
          Counter (1)                  | -Counter, -Counter (2), ?Tally, ?Tally (1)
          """)
  void renamedHelperBelongsToItsOwnStudent(String rule, String others) throws IOException {
    var files = Stream.of((">" + rule + ", " + others).split(", (?=[-+?])")).toList();
    var java = "class Counter { Tally t; }";
    check(files.stream().map(it -> line(it, ".java", java, "class Tally {} // ")).toList());
    check(files.stream().map(it -> line(it, ".py", "import Tally", "# ")).toList());
  }

  private static String line(String file, String extension, String rule, String helper) {
    var text = file.contains("Tally") ? helper + file : rule;
    return file.charAt(0) + " " + file.substring(1) + extension + ": " + text;
  }

  @Test
  void identicalCopiesOfAHelperAreOne() throws IOException {
    check(List.of("> rule (3).py: import a", "+ a (1).py: x = 1", "- a (2).py: x = 1"));
  }

  @Test
  void largeFolderIsNotSearchedButItsNamedFilesAreFound() throws IOException {
    var photos = Files.createDirectory(folder.resolve("photos"));
    for (int i = 0; i < 2_001; i++) {
      Files.createFile(photos.resolve(i + ".jpg"));
    }
    check(
        List.of(
            "> Counter.java: class Counter { Tally t; Dot d; }",
            "+ Tally.java: class Tally {}",
            "- other/Dot.java: class Dot {}"));
  }

  private void check(List<String> layout) throws IOException {
    for (var line : layout) {
      Files.createDirectories(path(line).getParent());
      Files.writeString(path(line), line.split(": ", 2)[1].replace('|', '\n'));
    }
    var sources = new Sources(Map.of());
    var rule = sources.read(paths(layout, '>').getFirst()).orElseThrow();

    var project = Project.of(rule, sources);

    assertThat(project.helpers().values().stream().map(SourceFile::path).distinct())
        .filteredOn(path -> !path.equals(rule.path()))
        .containsExactlyInAnyOrderElementsOf(paths(layout, '+'));
    assertThat(project.ambiguous().values().stream().flatMap(Collection::stream))
        .extracting(SourceFile::path)
        .containsExactlyInAnyOrderElementsOf(paths(layout, '?'));
  }

  private List<Path> paths(List<String> layout, char mark) throws IOException {
    var real = folder.toRealPath();
    return layout.stream()
        .filter(line -> line.charAt(0) == mark)
        .map(line -> real.resolve(folder.relativize(path(line))))
        .toList();
  }

  private Path path(String line) {
    return folder.resolve(line.substring(2, line.indexOf(": ")));
  }
}
