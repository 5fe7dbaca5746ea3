<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>hearsay</groupId>
  <artifactId>hearsay</artifactId>
  <version>1.0.0</version>
  <name>Hearsay</name>
  <description>A desktop app for teaching eventual consistency</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- A fixed timestamp makes the build reproducible. -->
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>25</maven.compiler.release>
    <hearsay.target>${project.basedir}/target</hearsay.target>
    <!-- JaCoCo sets this, but it must also exist without JaCoCo. -->
    <argLine/>
    <!-- Headless needs no display; -Dfx.test.platform=gtk runs the window tests on a real or virtual one. -->
    <fx.test.platform>Headless</fx.test.platform>
    <!-- Program arguments: mvn javafx:run "-Dhearsay.args=discovery -h" -->
    <hearsay.args/>
    <!-- JVM options: mvn javafx:run "-Dhearsay.java=-Xmx16g". A newer JDK may lack some of the default ones. -->
    <hearsay.java>-XX:+IgnoreUnrecognizedVMOptions @src/main/launcher/window.options</hearsay.java>
    <!-- CVE-2026-114938; see docs/security.md. It is not part of hearsay.java, which a user may replace. -->
    <hearsay.base64>-XX:-UseBASE64Intrinsics</hearsay.base64>
    <!-- Lets the application set its window class and open files on macOS. The launcher passes the same option. -->
    <hearsay.windowClass>--add-exports=javafx.graphics/com.sun.glass.ui=hearsay</hearsay.windowClass>

    <javafx.version>27.0.1.1</javafx.version>
    <atlantafx.version>3.0.0</atlantafx.version>
    <ikonli.version>12.4.0</ikonli.version>
    <picocli.version>4.7.7</picocli.version>
    <jackson.version>3.3.1</jackson.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <jspecify.version>1.0.1</jspecify.version>
    <pcollections.version>5.0.0</pcollections.version>
    <snakeyaml.version>3.2</snakeyaml.version>
    <qrcodegen.version>1.8.0</qrcodegen.version>
    <jetty.version>12.1.16</jetty.version>
    <commons-compress.version>1.28.0</commons-compress.version>

    <pekko.version>1.7.1</pekko.version>
    <junit.version>6.1.3</junit.version>
    <testfx.version>4.0.18</testfx.version>
    <archunit.version>1.5.1</archunit.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.4.1</awaitility.version>
    <axe.version>4.11.3</axe.version>

    <errorprone.version>2.54.0</errorprone.version>
    <errorprone.checks>-Xplugin:ErrorProne -Xep:UnusedMethod:ERROR -Xep:UnusedVariable:ERROR -Xep:UnusedNestedClass:ERROR -Xep:RemoveUnusedImports:ERROR -XepOpt:UnusedMethod:ExemptingMethodAnnotations=javafx.fxml.FXML</errorprone.checks>
    <errorprone.main>${errorprone.checks} -Xep:NullAway:ERROR -XepOpt:NullAway:AnnotatedPackages=hearsay -XepOpt:NullAway:ExcludedFieldAnnotations=javafx.fxml.FXML,picocli.CommandLine.Option,picocli.CommandLine.Parameters,picocli.CommandLine.Spec,picocli.CommandLine.ParentCommand,picocli.CommandLine.Mixin</errorprone.main>
    <nullaway.version>0.14.4</nullaway.version>
    <google-java-format.version>2.0.0</google-java-format.version>
    <!-- The formatter needs access to the internals of javac, so it runs in its own process. -->
    <format.command>@src/build/format.options -cp %classpath src/build/Format.java target/formatted/${google-java-format.version}</format.command>
    <format.mode>CHECK</format.mode>
    <format.skip>true</format.skip>

    <!-- A profile can add a directory of test sources, and run tool.command on the test class path. -->
    <profile.sources>src/test/java</profile.sources>
    <tool.skip>true</tool.skip>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- Without the bom other test libraries pull in older parts of JUnit and discovery fails. -->
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <!-- Commons Compress asks for older releases of these. -->
      <dependency><groupId>commons-codec</groupId><artifactId>commons-codec</artifactId><version>1.23.0</version></dependency>
      <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><version>2.22.0</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-lang3</artifactId><version>3.22.0</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.openjfx</groupId><artifactId>javafx-controls</artifactId><version>${javafx.version}</version></dependency>
    <dependency><groupId>org.openjfx</groupId><artifactId>javafx-fxml</artifactId><version>${javafx.version}</version></dependency>
    <dependency><groupId>io.github.mkpaz</groupId><artifactId>atlantafx-base</artifactId><version>${atlantafx.version}</version></dependency>
    <dependency><groupId>org.kordamp.ikonli</groupId><artifactId>ikonli-javafx</artifactId><version>${ikonli.version}</version></dependency>
    <dependency><groupId>org.kordamp.ikonli</groupId><artifactId>ikonli-feather-pack</artifactId><version>${ikonli.version}</version></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${jackson.version}</version></dependency>
    <dependency><groupId>org.pcollections</groupId><artifactId>pcollections</artifactId><version>${pcollections.version}</version></dependency>
    <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><version>${snakeyaml.version}</version></dependency>
    <dependency><groupId>io.nayuki</groupId><artifactId>qrcodegen</artifactId><version>${qrcodegen.version}</version></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-server</artifactId><version>${jetty.version}</version></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><version>${commons-compress.version}</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>

    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.testfx</groupId><artifactId>testfx-core</artifactId><version>${testfx.version}</version><scope>test</scope>
      <exclusions><exclusion><groupId>org.osgi</groupId><artifactId>org.osgi.core</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>org.testfx</groupId><artifactId>testfx-junit5</artifactId><version>${testfx.version}</version><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><version>${archunit.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version><scope>test</scope></dependency>
    <!-- Only for its copy of axe-core, which the tests run in Chromium. -->
    <dependency><groupId>com.deque.html.axe-core</groupId><artifactId>playwright</artifactId><version>${axe.version}</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
  </dependencies>

  <build>
    <directory>${hearsay.target}</directory>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <!-- Assets become resources of the module. The pictures are only for the documentation. -->
      <resource>
        <directory>assets</directory>
        <targetPath>hearsay/assets</targetPath>
        <excludes><exclude>pictures/**</exclude></excludes>
      </resource>
    </resources>

    <pluginManagement>
      <plugins>
        <!-- jpackage makes its Windows launchers read-only, and only "force" deletes such files. -->
        <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version><configuration><force>true</force></configuration></plugin>
        <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <id>requirements</id><goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>${maven.compiler.release}</version>
                  <message>Install JDK ${maven.compiler.release} or newer from https://adoptium.net, set JAVA_HOME to its folder and run this command again.</message>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>3.10</version>
                  <message>Hearsay needs Maven 3.10 or newer. Use ./mvnw instead of mvn.</message>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <version>3.9.1</version>
        <executions>
          <execution>
            <!-- Sets the properties that this file uses but does not define. -->
            <id>configure</id><phase>validate</phase><goals><goal>bsh-property</goal></goals>
            <configuration><source>source(project.getBasedir() + "/src/build/configure.bsh");</source></configuration>
          </execution>
          <execution>
            <id>test-sources</id><phase>generate-test-sources</phase><goals><goal>add-test-source</goal></goals>
            <configuration><sources><source>src/bench/java</source><source>${profile.sources}</source></sources></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <fork>true</fork>
          <!-- Without JAVA_HOME, the plugin would take any javac on the PATH. -->
          <executable>${java.home}/bin/javac</executable>
          <compilerArgs>
            <arg>${hearsay.windowClass}</arg>
            <!-- The charset of the argument file; see configure.bsh. -->
            <arg>-J-Dfile.encoding=${maven.charset}</arg>
            <!-- The compiler is too short-lived to profit from the optimizing JIT. -->
            <arg>-J-XX:TieredStopAtLevel=1</arg>
            <arg>-J-XX:+UseSerialGC</arg>
            <arg>-J-Xms1g</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <!-- Many tests wait for windows or processes, so three forks keep two cores busy. The compiler
               directives limit the optimising JIT to hot code; their notice would corrupt Surefire's channel. -->
          <forkCount>3</forkCount>
          <runOrder>alphabetical</runOrder>
          <!-- Linux would translate messages such as "Address already in use". -->
          <environmentVariables><LANGUAGE>C</LANGUAGE></environmentVariables>
          <argLine>@{argLine} -XX:+UseSerialGC -Duser.language=en -Duser.country= -Dglass.platform=${fx.test.platform} -Dprism.order=sw -Djava.awt.headless=true
            -Dtestfx.robot.move_max_count=20 -Dtestfx.robot.write_sleep=0 -Dtestfx.setup.timeout=60000 -Dpicocli.ansi=false
            -XX:+UnlockDiagnosticVMOptions -XX:CompilerDirectivesFile=src/test/compiler-directives.txt
            -XX:-DisplayVMOutput
            --enable-native-access=javafx.graphics ${hearsay.windowClass} --add-reads=hearsay=java.logging --add-exports=hearsay/hearsay=ALL-UNNAMED
            --add-opens=javafx.graphics/com.sun.javafx.application=ALL-UNNAMED</argLine>
        </configuration>
      </plugin>
      <!-- Plugins of one phase run in this order. The profiles need these two before exec-maven-plugin. -->
      <plugin><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
      <plugin><groupId>org.panteleyev</groupId><artifactId>jpackage-maven-plugin</artifactId><version>1.8.0</version></plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.8.1</version>
        <configuration><executable>${javafx.executable}</executable></configuration>
        <dependencies>
          <dependency><groupId>com.google.googlejavaformat</groupId><artifactId>google-java-format</artifactId><version>${google-java-format.version}</version></dependency>
        </dependencies>
        <executions>
          <execution>
            <id>format</id><phase>initialize</phase><goals><goal>exec</goal></goals>
            <configuration>
              <skip>${format.skip}</skip>
              <includePluginDependencies>true</includePluginDependencies>
              <commandlineArgs>${format.command} ${format.mode}</commandlineArgs>
            </configuration>
          </execution>
          <execution>
            <id>tool</id><phase>verify</phase><goals><goal>exec</goal></goals>
            <configuration>
              <skip>${tool.skip}</skip>
              <classpathScope>test</classpathScope>
              <commandlineArgs>-cp %classpath ${tool.command}</commandlineArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.openjfx</groupId>
        <artifactId>javafx-maven-plugin</artifactId>
        <version>0.0.8</version>
        <configuration>
          <executable>${javafx.launcher}</executable>
          <mainClass>hearsay/hearsay.cli.Main</mainClass>
          <options>
            <option>--enable-native-access=javafx.graphics,hearsay</option>
            <option>${hearsay.windowClass}</option>
            <option>-Dpicocli.trimQuotes=true</option>
            <option>${hearsay.base64}</option>
            <option>${hearsay.java}</option>
          </options>
        </configuration>
        <dependencies>
          <!-- 0.0.8 brings a plexus-java that cannot read the class files of Java 25. -->
          <dependency><groupId>org.codehaus.plexus</groupId><artifactId>plexus-java</artifactId><version>1.9.0</version></dependency>
        </dependencies>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- mvn -Plong verify: runs only the tests tagged "long", which a plain verify leaves out. -->
      <id>long</id>
      <properties>
        <groups>long</groups>
        <excludedGroups/>
      </properties>
    </profile>

    <profile>
      <!-- mvn -Pcoverage verify: runs all tests and writes a report to target/site/jacoco. -->
      <id>coverage</id>
      <properties><excludedGroups/></properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>0.8.16</version>
            <executions>
              <execution>
                <!-- Instrumenting JavaFX's software renderer would slow the tests down. -->
                <id>agent</id>
                <goals><goal>prepare-agent</goal></goals>
                <configuration><includes><include>hearsay.*</include></includes></configuration>
              </execution>
              <execution><id>report</id><phase>verify</phase><goals><goal>report</goal></goals></execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <profile>
      <!-- mvn -q -Pformat: formats every source file in place. -->
      <id>format</id>
      <properties>
        <format.mode>REPLACE</format.mode>
        <format.skip>false</format.skip>
      </properties>
      <build><defaultGoal>initialize</defaultGoal></build>
    </profile>

    <profile>
      <!-- mvn -Plint: checks the format, and compiles into target/lint with Error Prone and NullAway. -->
      <id>lint</id>
      <properties>
        <hearsay.target>${project.basedir}/target/lint</hearsay.target>
        <format.skip>false</format.skip>
      </properties>
      <build>
        <defaultGoal>test-compile</defaultGoal>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerArgs combine.children="append">
                <!-- Required by Error Prone. -->
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
              </annotationProcessorPaths>
            </configuration>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>-Xlint:all</arg>
                    <arg>-Werror</arg>
                    <arg>${errorprone.main}</arg>
                  </compilerArgs>
                </configuration>
              </execution>
              <execution>
                <!-- No NullAway, because tests pass null on purpose. -->
                <id>default-testCompile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>${errorprone.checks} -XepDisableAllWarnings -Xep:NullAway:OFF -XepExcludedPaths:.*/(${errorprone.unchecked}|generated-test-sources/.*)</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <profile>
      <!-- mvn -Pbench verify -Dbench=visible,durable: runs benchmarks. -->
      <id>bench</id>
      <properties>
        <bench/>
        <tool.command>--enable-native-access=ALL-UNNAMED hearsay.bench.BenchCommand ${bench}</tool.command>
        <tool.skip>false</tool.skip>
        <skipTests>true</skipTests>
      </properties>
    </profile>

    <profile>
      <!-- mvn -Psite verify -Dsite="REPOSITORY_URL RELEASE_FILE_URL...": builds the web site in target/pages. -->
      <id>site</id>
      <properties>
        <site/>
        <tool.command>hearsay.docs.Site target/pages ${site}</tool.command>
        <tool.skip>false</tool.skip>
        <skipTests>true</skipTests>
      </properties>
    </profile>

    <profile>
      <!-- mvn -Pfuzz verify -Dfuzz="-max_total_time=180": fuzzes the parsers. The default run is repeatable. -->
      <id>fuzz</id>
      <properties>
        <fuzz>-runs=2000 -seed=1</fuzz>
        <tool.command>hearsay.fuzz.Fuzzing ${fuzz}</tool.command>
        <tool.skip>false</tool.skip>
        <skipTests>true</skipTests>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <dependencies>
              <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer</artifactId><version>0.30.0</version></dependency>
            </dependencies>
            <executions>
              <execution><id>tool</id><configuration><includePluginDependencies>true</includePluginDependencies></configuration></execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <profile>
      <!-- mvn -Pinterleavings verify: explores thread interleavings with Lincheck. -->
      <id>interleavings</id>
      <properties>
        <profile.sources>src/interleavings/java</profile.sources>
      </properties>
      <dependencies>
        <dependency><groupId>org.jetbrains.lincheck</groupId><artifactId>lincheck</artifactId><version>3.7</version><scope>test</scope></dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <includes><include>**/*InterleavingTest.java</include></includes>
              <!-- Lincheck rewrites classes at run time, which modules would prevent. -->
              <useModulePath>false</useModulePath>
              <argLine combine.self="override">-XX:+EnableDynamicAgentLoading</argLine>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>

    <profile>
      <!-- mvn -Pmicro verify -Dmicro="mergeOneEntry -p actors=10": runs JMH microbenchmarks. -->
      <id>micro</id>
      <properties>
        <micro/>
        <tool.command>org.openjdk.jmh.Main ${micro}</tool.command>
        <tool.skip>false</tool.skip>
        <skipTests>true</skipTests>
        <profile.sources>src/micro/java</profile.sources>
        <jmh.version>1.37</jmh.version>
      </properties>
      <dependencies>
        <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version><scope>test</scope></dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <annotationProcessorPaths combine.children="append">
                    <path><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></path>
                  </annotationProcessorPaths>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <profile>
      <!-- mvn -Privals verify -Drivals="3 hearsay jgroups": compares Hearsay with other replicated counters. -->
      <id>rivals</id>
      <properties>
        <rivals/>
        <tool.command>hearsay.rivals.Contest ${rivals}</tool.command>
        <tool.skip>false</tool.skip>
        <skipTests>true</skipTests>
        <profile.sources>src/rivals/java</profile.sources>
      </properties>
      <dependencies>
        <dependency><groupId>com.hazelcast</groupId><artifactId>hazelcast</artifactId><version>5.7.0</version><scope>test</scope></dependency>
        <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-distributed-data_2.13</artifactId><version>${pekko.version}</version><scope>test</scope></dependency>
        <dependency><groupId>org.jgroups</groupId><artifactId>jgroups</artifactId><version>5.5.9.Final</version><scope>test</scope></dependency>
        <dependency><groupId>org.jgroups</groupId><artifactId>jgroups-raft</artifactId><version>1.1.6.Final</version><scope>test</scope></dependency>
      </dependencies>
    </profile>

    <profile>
      <!-- mvn -Pengines package: builds the Pekko engine in target/engines. "verify" also tests it. -->
      <id>engines</id>
      <properties>
        <excludedGroups/>
        <pekko.home>${project.build.directory}/engines/pekko</pekko.home>
        <!-- Filtered into java.path. -->
        <java>${javafx.executable}</java>
      </properties>
      <dependencies>
        <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-distributed-data_2.13</artifactId><version>${pekko.version}</version><scope>test</scope></dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>engines</id><phase>generate-test-sources</phase><goals><goal>add-test-source</goal></goals>
                <configuration><sources><source>src/engines/pekko/java</source><source>src/engines/test</source></sources></configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution><id>default-test</id><configuration><skip>true</skip></configuration></execution>
              <execution>
                <id>engines</id><phase>integration-test</phase><goals><goal>test</goal></goals>
                <configuration>
                  <includes><include>hearsay/engines/**/*Test.java</include></includes>
                  <forkCount>1</forkCount>
                  <systemPropertyVariables><hearsay.engines>${project.build.directory}/engines</hearsay.engines></systemPropertyVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>engines</id><phase>prepare-package</phase><goals><goal>copy-dependencies</goal></goals>
                <configuration>
                  <outputDirectory>${pekko.home}/lib</outputDirectory>
                  <includeGroupIds>org.apache.pekko,org.scala-lang,com.typesafe,com.hierynomus,org.reactivestreams,org.agrona,org.lmdbjava,com.github.jnr,org.ow2.asm,tools.jackson.core,com.fasterxml.jackson.core,org.slf4j,org.pcollections,org.jspecify,org.eclipse.jetty</includeGroupIds>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-clean-plugin</artifactId>
            <executions>
              <execution>
                <id>old-engine</id><phase>process-test-classes</phase><goals><goal>clean</goal></goals>
                <configuration>
                  <excludeDefaultDirectories>true</excludeDefaultDirectories>
                  <filesets><fileset><directory>${pekko.home}</directory></fileset></filesets>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-resources-plugin</artifactId>
            <executions>
              <execution>
                <id>engine-classes</id><phase>prepare-package</phase><goals><goal>copy-resources</goal></goals>
                <configuration>
                  <outputDirectory>${project.build.directory}/pekko-classes</outputDirectory>
                  <resources>
                    <resource><directory>${project.build.testOutputDirectory}</directory><includes><include>hearsay/engines/pekko/**</include><include>hearsay/cluster/process/ReportFeed*.class</include></includes></resource>
                    <resource><directory>src/engines/pekko/resources</directory></resource>
                    <resource><directory>${project.build.outputDirectory}</directory></resource>
                  </resources>
                </configuration>
              </execution>
              <execution>
                <id>engine-launcher</id><phase>prepare-package</phase><goals><goal>copy-resources</goal></goals>
                <configuration>
                  <outputDirectory>${pekko.home}</outputDirectory>
                  <escapeWindowsPaths>false</escapeWindowsPaths>
                  <resources><resource><directory>src/engines/pekko/launcher</directory><filtering>true</filtering></resource></resources>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>engine</id><phase>package</phase><goals><goal>jar</goal></goals>
                <configuration>
                  <classesDirectory>${project.build.directory}/pekko-classes</classesDirectory>
                  <outputDirectory>${pekko.home}/lib</outputDirectory>
                  <classifier>pekko</classifier>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>train-engine</id><phase>package</phase><goals><goal>exec</goal></goals>
                <configuration><commandlineArgs>-cp %classpath src/build/TrainEngine.java "${pekko.home}"</commandlineArgs></configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <profile>
      <!-- mvn -Pdist package: builds the application with its own Java runtime in target/dist. -->
      <id>dist</id>
      <properties>
        <maven.test.skip>true</maven.test.skip>
        <picocli.jar>${project.build.directory}/modules/picocli-${picocli.version}.jar</picocli.jar>
      </properties>
      <build>
        <plugins>
          <plugin>
            <!-- After an upgrade, jlink would find two versions of a library. -->
            <artifactId>maven-clean-plugin</artifactId>
            <executions>
              <execution>
                <id>old-modules</id><phase>process-classes</phase><goals><goal>clean</goal></goals>
                <configuration>
                  <excludeDefaultDirectories>true</excludeDefaultDirectories>
                  <filesets><fileset><directory>${project.build.directory}/modules</directory></fileset></filesets>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>module-path</id><phase>prepare-package</phase><goals><goal>copy-dependencies</goal></goals>
                <configuration>
                  <includeScope>runtime</includeScope>
                  <outputDirectory>${project.build.directory}/modules</outputDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <!-- Writes the software bill of materials to target/bom.json. -->
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <version>2.9.3</version>
            <configuration><outputFormat>json</outputFormat><skipAttach>true</skipAttach></configuration>
            <executions><execution><id>bom</id><phase>package</phase><goals><goal>makeBom</goal></goals></execution></executions>
          </plugin>
          <plugin>
            <groupId>org.panteleyev</groupId>
            <artifactId>jpackage-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>app-image</id><phase>package</phase><goals><goal>jpackage</goal></goals>
                <configuration>
                  <type>APP_IMAGE</type>
                  <name>hearsay</name>
                  <appVersion>${project.version}</appVersion>
                  <module>hearsay/hearsay.cli.Main</module>
                  <modulePaths>
                    <modulePath>${project.build.directory}/newer-modules</modulePath>
                    <modulePath>${project.build.directory}/modules</modulePath>
                    <modulePath>${project.build.directory}/${project.build.finalName}.jar</modulePath>
                  </modulePaths>
                  <destination>${project.build.directory}/dist</destination>
                  <removeDestination>true</removeDestination>
                  <jLinkOptions>
                    <!-- No strip-native-commands: a rule in Java runs on the runtime's own java. -->
                    <!-- No strip-debug: contract messages need line numbers, and it requires objcopy. -->
                    <jLinkOption>--no-header-files</jLinkOption>
                    <jLinkOption>--no-man-pages</jLinkOption>
                    <!-- Compress only rarely read modules, because compressed modules make the package larger. -->
                    <jLinkOption>--compress=zip-9:filter=/java.desktop/**,/java.xml/**</jLinkOption>
                    <!-- Number formats and language names. -->
                    <jLinkOption>--include-locales=en,de,tr</jLinkOption>
                    <!-- finish-linux-image installs JavaFX's libraries separately. The other files are unused. -->
                    <jLinkOption>--exclude-resources=/javafx.graphics/*.so,/atlantafx.base/**/nord-*,/atlantafx.base/**/cupertino-*,/atlantafx.base/**/dracula.*</jLinkOption>
                    <jLinkOption>--exclude-files=/jdk.compiler/lib/ct.sym,/java.desktop/lib/libjsound.so,/java.desktop/lib/libsplashscreen.so,/java.desktop/lib/libfontmanager.so,/java.desktop/lib/libfreetype.so</jLinkOption>
                  </jLinkOptions>
                  <winConsole>true</winConsole>
                  <additionalOptions>
                    <option>@src/deploy/jpackage/common.args</option>
                    <option>@src/deploy/jpackage/${jpackage.platform}.args</option>
                  </additionalOptions>
                  <javaOptions>
                    <javaOption>--enable-native-access=javafx.graphics,hearsay</javaOption>
                    <javaOption>${hearsay.windowClass}</javaOption>
                    <javaOption>${hearsay.base64}</javaOption>
                  </javaOptions>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <!-- Loading picocli's old class files would take a fifth of a node's start-up time. -->
                <id>newer-classes</id><phase>prepare-package</phase><goals><goal>exec</goal></goals>
                <configuration>
                  <commandlineArgs>-XX:TieredStopAtLevel=1 -cp "${picocli.jar}" src/main/launcher/NewerClasses.java "${picocli.jar}" "${project.build.directory}/newer-modules/picocli.jar"</commandlineArgs>
                </configuration>
              </execution>
              <execution>
                <id>manual</id><phase>package</phase><goals><goal>exec</goal></goals>
                <configuration>
                  <commandlineArgs>-cp %classpath src/main/launcher/Manual.java "${project.build.directory}/dist/hearsay/share"</commandlineArgs>
                </configuration>
              </execution>
              <execution>
                <id>finish-linux-image</id><phase>package</phase><goals><goal>exec</goal></goals>
                <configuration>
                  <skip>${linux.skip}</skip>
                  <executable>sh</executable>
                  <commandlineArgs>src/build/finish-linux-image "${project.build.directory}" "${javafx.executable}" ${hearsay.windowClass}</commandlineArgs>
                </configuration>
              </execution>
              <execution>
                <id>how-to-run</id><phase>package</phase><goals><goal>exec</goal></goals>
                <configuration>
                  <commandlineArgs>-cp %classpath src/build/HowToRun.java ${jpackage.platform} "${project.build.directory}/dist"</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <profile>
      <!-- mvn -Prelease jreleaser:config : see src/deploy/release/jreleaser.yml -->
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jreleaser</groupId>
            <artifactId>jreleaser-maven-plugin</artifactId>
            <version>1.23.0</version>
            <configuration><configFile>src/deploy/release/jreleaser.yml</configFile></configuration>
          </plugin>
        </plugins>
      </build>
    </profile>

    <profile>
      <!-- JavaFX has no libraries for this platform. Looking for them would fail before the advice is given. -->
      <id>windows-on-arm</id>
      <activation><os><family>windows</family><arch>aarch64</arch></os></activation>
      <dependencies>
        <dependency><groupId>org.openjfx</groupId><artifactId>javafx-controls</artifactId><version>${javafx.version}</version>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
        <dependency><groupId>org.openjfx</groupId><artifactId>javafx-fxml</artifactId><version>${javafx.version}</version>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>windows-on-arm</id><goals><goal>enforce</goal></goals>
                <configuration>
                  <rules>
                    <alwaysFail><message>JavaFX does not support Windows on ARM, so install the x64 JDK ${maven.compiler.release} from https://adoptium.net, set JAVA_HOME to its folder and run this command again.</message></alwaysFail>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
