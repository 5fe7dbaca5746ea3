package hearsay.cli.support;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.LayoutBase;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.spi.ContextAwareBase;
import ch.qos.logback.core.status.NopStatusListener;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// Logback configuration that writes warnings and errors to standard error. `HEARSAY_LOG` changes
/// the log level, and `logback.configurationFile` replaces the configuration. Logback is configured
/// in code because parsing a file would slow start-up.
public final class LogConfiguration extends ContextAwareBase implements Configurator {
  private static final String LEVEL = "HEARSAY_LOG";
  private static final String FILE = "logback.configurationFile";

  /// Matches terminal control characters. They are replaced with question marks, because log
  /// messages can include untrusted text from peers; see [hearsay.base.text.Printable].
  private static final String CONTROL =
      "\\p{Cc}\\p{Zl}\\p{Zp}\\p{Cs}\\u202A-\\u202E\\u2066-\\u2069";

  private static final String PATTERN =
      "%d{HH:mm:ss.SSS} %-5level %logger{20} - "
          + ("%replace(%msg){'[" + CONTROL + "]','?'}%n")
          + ("%replace(%ex){'[" + CONTROL + "&&[^\\r\\n\\t]]','?'}");

  /// A layout that parses its log pattern lazily, because most processes never log anything.
  private static final class LazyLayout extends LayoutBase<ILoggingEvent> {
    private @Nullable PatternLayout layout;

    @Override
    public synchronized String doLayout(ILoggingEvent event) {
      if (layout == null) {
        layout = new PatternLayout();
        layout.setContext(getContext());
        layout.setPattern(PATTERN);
        layout.start();
      }
      return layout.doLayout(event);
    }
  }

  /// Called by Logback through the service loader.
  public LogConfiguration() {}

  @Override
  public ExecutionStatus configure(LoggerContext logging) {
    if (System.getProperty(FILE) != null) {
      return ExecutionStatus.INVOKE_NEXT_IF_ANY;
    }
    logging.getStatusManager().add(new NopStatusListener());
    var layout = new LazyLayout();
    layout.setContext(logging);
    layout.start();
    var encoder = new LayoutWrappingEncoder<ILoggingEvent>();
    encoder.setContext(logging);
    encoder.setLayout(layout);
    encoder.start();
    var console = new ConsoleAppender<ILoggingEvent>();
    console.setContext(logging);
    console.setName("console");
    console.setTarget("System.err");
    console.setEncoder(encoder);
    console.start();
    var root = logging.getLogger(Logger.ROOT_LOGGER_NAME);
    root.setLevel(level());
    root.addAppender(console);
    // Jetty warns about malformed requests, which would let any client fill the log.
    logging.getLogger("org.eclipse.jetty").setLevel(Level.ERROR);
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }

  /// Turns off logging for a package that is expected to log errors.
  public static void silence(String packageName) {
    if (LoggerFactory.getLogger(packageName) instanceof Logger logger) {
      logger.setLevel(Level.OFF);
    }
  }

  private static Level level() {
    var ofEnvironment = System.getenv().getOrDefault(LEVEL, "");
    return Level.toLevel(System.getProperty(LEVEL, ofEnvironment), Level.WARN);
  }
}
