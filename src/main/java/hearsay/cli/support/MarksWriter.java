package hearsay.cli.support;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import hearsay.base.concurrent.ExitAction;
import hearsay.base.file.AtomicFile;
import hearsay.base.text.CsvLine;
import hearsay.base.text.Printable;
import hearsay.base.text.Texts;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/// Writes a table of marks as CSV and, for `--excel`, to a file. It warns about each cell that it
/// cannot write as given.
///
/// Excel needs a byte order mark to recognise UTF-8, but scripts stumble over one. Redirected rows
/// are therefore held back until one of them needs the mark, the table ends or the user stops the
/// program.
public final class MarksWriter implements AutoCloseable {
  private static final Texts MESSAGES = Texts.of(MarksWriter.class, "marks");
  private static final int HEADER_BYTES = 256;
  private static final String BYTE_ORDER_MARK = "\uFEFF";

  /// Where the CSV goes.
  ///
  /// @param charset the encoding that `out` uses
  record Target(PrintWriter out, Charset charset, boolean isTerminal) {}

  private final @Nullable Target csv;
  private final @Nullable Path excel;
  private final Consumer<String> warnings;
  private final List<String> columns;
  private final List<String> excelLines = new ArrayList<>();
  private final StringBuilder held = new StringBuilder();
  private final ExitAction release;
  private boolean isHolding;

  MarksWriter(
      List<String> columns, @Nullable Target csv, @Nullable Path excel, Consumer<String> warnings) {
    this.columns = List.copyOf(columns);
    this.csv = csv;
    this.excel = excel;
    this.warnings = warnings;
    isHolding = csv != null && csv.charset().equals(UTF_8) && !csv.isTerminal();
    release = new ExitAction(this::printHeld);
  }

  /// Starts a table. Nothing is printed before its first row.
  ///
  /// @param isPrinted whether standard output gets the CSV
  /// @param excel the value of `--excel`, which must be the name of a text file
  public static MarksWriter open(
      CommandSpec spec, List<String> columns, boolean isPrinted, @Nullable Path excel) {
    var command = spec.commandLine();
    if (excel != null
        && !String.valueOf(excel.getFileName()).matches("(?i).*\\.(?:csv|tsv|txt)|[^.]*")) {
      throw new ParameterException(command, MESSAGES.get("extension", excel));
    }
    @SuppressWarnings("SystemConsoleNull") // since JDK 25 it is null again without a terminal
    var isTerminal = System.console() != null;
    var out = ConsoleWriter.forData(command.getOut());
    var csv = new Target(out, System.out.charset(), isTerminal);
    return new MarksWriter(
        columns,
        isPrinted ? csv : null,
        excel,
        warning -> command.getErr().println(Printable.line(warning)));
  }

  /// Whether a file begins like a table with these columns, even if a spreadsheet has saved it.
  public static boolean isTable(Path file, List<String> columns) {
    if (!Files.isRegularFile(file)) {
      return false;
    }
    try (var in = Files.newInputStream(file)) {
      // Dropping all else removes the differences between encodings and separators.
      var letters = new String(in.readNBytes(HEADER_BYTES), UTF_8).replaceAll("\\W", "");
      return letters.startsWith(columns.stream().limit(3).collect(joining()).replaceAll("\\W", ""));
    } catch (IOException _) {
      return false;
    }
  }

  /// Adds a row, whose first cell names it in warnings.
  public synchronized void add(List<String> row) {
    if (csv == null && excel == null) {
      return;
    }
    if (excelLines.isEmpty()) {
      write(columns);
    }
    var cells = row.stream().map(CsvLine::escapeFormulas).toList();
    for (int i = 0; i < row.size(); i++) {
      var cell = cells.get(i);
      var written = excel == null ? cell : forExcel(cell);
      if (!written.equals(row.get(i))) {
        var shown = Printable.shortened(written);
        warnings.accept(MESSAGES.get("changed", row.getFirst(), columns.get(i), shown));
      }
      if (csv != null && !csv.charset().newEncoder().canEncode(cell)) {
        warnings.accept(MESSAGES.get("encoding", row.getFirst(), columns.get(i), csv.charset()));
      }
    }
    write(cells);
  }

  private void write(List<String> cells) {
    excelLines.add(
        cells.stream()
            .map(cell -> '"' + forExcel(cell).replace("\"", "\"\"") + '"')
            .collect(joining("\t", "", "\r\n")));
    var line = CsvLine.of(cells);
    held.append(line);
    if (isHolding && line.chars().anyMatch(c -> c > 127)) {
      held.insert(0, BYTE_ORDER_MARK);
      isHolding = false;
    }
    if (!isHolding) {
      printHeld();
    }
  }

  /// Marks a number as text if Excel would round it or drop its leading zeros.
  private static String forExcel(String cell) {
    return cell.matches("0\\d+|\\d{12,}") ? "'" + cell : cell;
  }

  private synchronized void printHeld() {
    if (csv != null) {
      csv.out().append(held).flush();
    }
    held.setLength(0);
  }

  /// Ends the table. The file for Excel is tab-separated UTF-16, which it reads in every region.
  @Override
  public void close() throws IOException {
    release.close();
    if (excel != null && !excelLines.isEmpty()) {
      var table = BYTE_ORDER_MARK + String.join("", excelLines);
      AtomicFile.write(excel, out -> out.write(table.getBytes(UTF_16LE)));
    }
  }
}
