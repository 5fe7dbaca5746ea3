package hearsay.engine.wal;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LaggingChangeTimeTest {
  @ParameterizedTest
  @CsvSource({
    "true, -60000, 0, false",
    "true, -60000, 1, true",
    "true, 60000, 0, true",
    "false, -60000, 0, true"
  })
  void earlierChangeTimeIsAcceptedOnlyForTheSameFileOnALaggingDisk(
      boolean mayLag,
      long shiftMillis,
      long shiftCreatedNanos,
      boolean isCopy,
      @TempDir Path directory) {
    var log = Logs.begun(Logs.small(directory));
    log.append(Logs.OWN, Logs.own(5));
    log.abandon();
    var shifted =
        Proxy.newProxyInstance(
            Disk.class.getClassLoader(),
            new Class<?>[] {Disk.class},
            (_, method, arguments) -> {
              var result =
                  method.getName().equals("mayChangeTimeLag")
                      ? mayLag
                      : method.invoke(Disk.real(), arguments);
              return result instanceof Disk.FileStat(long inode, long created, long changed)
                  ? new Disk.FileStat(inode, created + shiftCreatedNanos, changed + shiftMillis)
                  : result;
            });

    var reopened = WriteAheadLog.open(Logs.small(directory), (Disk) shifted);
    reopened.abandon();

    assertThat(reopened.recovery().isCopy()).isEqualTo(isCopy);
  }
}
