import org.jspecify.annotations.NullMarked;

/// A desktop app for teaching eventual consistency. The module exports no API.
@NullMarked
module hearsay {
  requires atlantafx.base;
  requires ch.qos.logback.classic;
  requires ch.qos.logback.core;
  requires info.picocli;
  requires io.nayuki.qrcodegen;
  requires java.compiler;
  requires java.desktop;
  requires java.management;
  requires java.naming;
  requires java.net.http;
  requires javafx.controls;
  requires javafx.fxml;
  // Compiles rules in plain Java, in a child JVM.
  requires jdk.compiler;
  // Provides German and Turkish number formats.
  requires jdk.localedata;
  // Provides the DNS client behind java.naming.
  requires jdk.naming.dns;
  // Handles signals, and copies a Java rule's objects without running their constructors.
  requires jdk.unsupported;
  requires org.apache.commons.compress;
  requires org.eclipse.jetty.server;
  // Needed at run time: the recording reader checks which record components are nullable.
  requires org.jspecify;
  requires org.kordamp.ikonli.feather;
  requires org.kordamp.ikonli.javafx;
  requires org.pcollections;
  requires org.slf4j;
  requires org.snakeyaml.engine;
  requires tools.jackson.databind;

  opens hearsay.cli to
      info.picocli;
  opens hearsay.engine.crdt to
      tools.jackson.databind;
  opens hearsay.engine.fault to
      tools.jackson.databind;
  opens hearsay.engine.node.gossip to
      tools.jackson.databind;
  opens hearsay.journal to
      tools.jackson.databind;
  opens hearsay.journal.event to
      tools.jackson.databind;
  opens hearsay.journal.file to
      tools.jackson.databind;
  opens hearsay.journal.sides to
      tools.jackson.databind;
  opens hearsay.journal.snapshot to
      tools.jackson.databind;
  opens hearsay.engine.protocol to
      tools.jackson.databind;
  opens hearsay.teach.lesson.grade to
      tools.jackson.databind;
  opens hearsay.ui.model.settings to
      tools.jackson.databind;
  opens hearsay.ui.model.work to
      tools.jackson.databind;
  opens hearsay.ui.chart to
      javafx.fxml;
  opens hearsay.ui.faults to
      javafx.fxml;
  opens hearsay.ui.control to
      javafx.controls,
      javafx.fxml;
  opens hearsay.ui.shell to
      javafx.fxml,
      javafx.graphics;
  opens hearsay.ui.shell.dialog to
      javafx.fxml;
  opens hearsay.ui.shell.help to
      javafx.fxml;
  opens hearsay.ui.shell.menu to
      javafx.fxml;
  opens hearsay.ui.shell.status to
      javafx.fxml;
  opens hearsay.cli.lesson to
      info.picocli;
  opens hearsay.cli.option to
      info.picocli;
  opens hearsay.cli.rule to
      info.picocli;
  opens hearsay.cli.server to
      info.picocli;
  opens hearsay.cli.support to
      info.picocli;
  opens hearsay.cli.verify to
      info.picocli;
  opens hearsay.cli.window to
      info.picocli;

  provides ch.qos.logback.classic.spi.Configurator with
      hearsay.cli.support.LogConfiguration;
}
