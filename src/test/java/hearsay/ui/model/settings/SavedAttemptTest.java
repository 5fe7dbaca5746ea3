package hearsay.ui.model.settings;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.model.settings.SavedAttempt.Seed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SavedAttemptTest {
  @TempDir private Path directory;

  private static SavedAttempt attempt(String key, int pages, String reason) {
    var page = new SavedAttempt.Page(List.of("1"), reason, null, List.of(), 0, 0, false, false);
    return new SavedAttempt(
        key, Map.of("en", key), Seed.of(1), "hash", false, true, Collections.nCopies(pages, page));
  }

  private static SavedAttempt opened(String key) {
    return new SavedAttempt(key, Map.of(), Seed.of(2), "hash", false, false, List.of());
  }

  private static LabSettings with(List<SavedAttempt> oldestFirst) {
    var activity = new UserActivity(LabSettings.Activity.NONE);
    oldestFirst.forEach(activity::addAttempt);
    var usual = LabSettings.DEFAULT;
    return new LabSettings(
        usual.start(), usual.looks(), usual.panes(), false, false, null, activity.toSettings());
  }

  private SettingsFile file() {
    return new SettingsFile(directory.resolve("settings.json"));
  }

  private List<SavedAttempt> stored() {
    var loaded = file().load();
    assertThat(loaded.error()).isEmpty();
    return loaded.settings().activity().attempts();
  }

  @Test
  void oldestAttemptsMakeRoom() {
    var many = IntStream.range(0, 150).mapToObj(it -> attempt("a" + it, 1, "")).toList();
    assertThat(with(many).activity().attempts())
        .isEqualTo(many.reversed().subList(0, SavedAttempt.MAX_KEPT));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 100_000})
  void fileStaysReadableHoweverMuchIsKept(int reasonLength) throws IOException {
    int pages = reasonLength == 0 ? 500 : 10;
    var reason = "\u0001".repeat(reasonLength);
    var many = IntStream.range(0, 20).mapToObj(it -> attempt("a" + it, pages, reason)).toList();
    file().save(with(many));
    assertThat(stored()).startsWith(many.getLast());
  }

  @Test
  void twoWindowsNeverMixTheirAttempts() throws IOException {
    var start = with(List.of(attempt("shared", 1, "")));
    file().save(start);
    var homework = attempt("homework", 3, "first");
    var later = attempt("shared", 2, "second");

    file().update(start, with(List.of(attempt("shared", 3, "first"), homework)));
    file().update(start, with(List.of(later, opened("homework"))));

    assertThat(stored()).containsExactly(opened("homework"), later, homework);
  }

  @Test
  void forgettingRemovesAttemptsFromTheFile() throws IOException {
    var start = with(List.of(attempt("a", 1, ""), opened("a")));
    file().save(start);
    file().update(start, with(List.of()));
    assertThat(stored()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"null", "7", "{\"a\": 1}", "[null, 1, {}]", "[{\"key\": \"a\", \"pages\": 1}]"})
  void damageCostsNoOtherSetting(String attempts) {
    var text = "{\"activity\": {\"completedLessons\": [\"b\"], \"attempts\": %s}}";
    var activity = SettingsJson.read(text.formatted(attempts)).activity();
    assertThat(activity.completedLessons()).containsExactly("b");
    assertThat(activity.attempts()).allMatch(SavedAttempt::isDamaged);
  }
}
