package hearsay.cli.rule;

import hearsay.verify.rule.program.jvm.JavaRunner;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;

/// The entry point of the child JVM that runs a rule in plain Java.
public final class JavaRuleMain {
  private JavaRuleMain() {}

  public static void main(String[] arguments) throws IOException {
    var runner = new JavaRunner(System.in, System.out, () -> Runtime.getRuntime().halt(1));
    // The rule must not reach the protocol.
    System.setIn(InputStream.nullInputStream());
    System.setOut(new PrintStream(OutputStream.nullOutputStream()));
    runner.run();
    System.exit(0); // The rule may have started threads.
  }
}
