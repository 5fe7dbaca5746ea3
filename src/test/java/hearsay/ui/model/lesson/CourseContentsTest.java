package hearsay.ui.model.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.story.BundledLecture;
import hearsay.story.Press;
import hearsay.teach.course.Course;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.message.Notices;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.UserActivity;
import hearsay.ui.model.work.Entry.Fact;
import hearsay.ui.model.work.StudentWork;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.ResourceBundle;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CourseContentsTest {
  @Test
  void everySceneHasAConceptAndEveryConceptAScene() throws Exception {
    var concepts = ResourceBundle.getBundle("hearsay.ui.model.lesson.concepts");

    assertThat(LectureScene.readAll())
        .filteredOn(LectureScene::hasConcept)
        .map(LectureScene::id)
        .containsExactlyInAnyOrderElementsOf(concepts.keySet());
  }

  @Test
  void savedProgressOpensStudy() {
    assertThat(withProgress(new UserActivity(LabSettings.Activity.NONE)).tabProperty().get())
        .isEqualTo(CourseContents.STUDY_TAB);
  }

  private static CourseContents withProgress(UserActivity activity) {
    var work = new StudentWork();
    var contents = new CourseContents(activity, work, new Notices());
    work.add(new Fact(Fact.Kind.COMPLETED, "one-click"));
    return contents;
  }

  @Test
  void tabLastUsedOutlastsTheWindowWhateverTheProgress() {
    var activity = new UserActivity(LabSettings.Activity.NONE);
    withProgress(activity).tabProperty().set(CourseContents.PRESENT_TAB);

    var later = withProgress(new UserActivity(activity.toSettings()));

    assertThat(later.tabProperty().get()).isEqualTo(CourseContents.PRESENT_TAB);
  }

  @Test
  void panelOpensOnThePartLastUsed() throws IOException {
    try (var lab = new PulsedLab()) {
      var lessons = lab.model().lessons();
      var tab = lessons.contents().tabProperty();
      assertThat(tab.get()).isEqualTo(CourseContents.PRESENT_TAB);

      lessons.opener().resume("one-click");
      lab.until(lessons::isPlaying);
      assertThat(lessons.contents().scenesProperty().get()).as("read on demand").isEmpty();
      lessons.close();
      lessons.toggle();
      lab.until(() -> lessons.viewProperty().get() instanceof Lessons.View.Choice);
      assertThat(tab.get()).isEqualTo(CourseContents.STUDY_TAB);

      tab.set(CourseContents.PRESENT_TAB);
      lab.model().study().practice().open();
      lab.until(() -> tab.get() == CourseContents.STUDY_TAB);
      lab.model().run().present(BundledLecture.TIME, 0);
      lab.until(() -> tab.get() == CourseContents.PRESENT_TAB);
    }
  }

  @Test
  @Tag("long")
  void lessonsAreReadOnceAndListedAsEveryVariantWouldBe() throws IOException {
    try (var lab = new PulsedLab()) {
      var contents = lab.model().lessons().contents();
      var found = new ArrayList<List<Lesson>>();
      contents.loadLessons(found::add);
      contents.loadLessons(found::add);
      lab.until(() -> found.size() == 2);
      contents.loadLessons(found::add);

      assertThat(found)
          .hasSize(3)
          .allSatisfy(it -> assertThat(it).isSameAs(contents.lessonsProperty().get()));
      assertThat(found.getFirst()).extracting(Lesson::id).isEqualTo(Course.LESSONS);
      var library = LessonLibrary.open();
      for (var listed : found.getFirst()) {
        for (long seed = 1; seed <= 3; seed++) {
          var variant = library.find(listed.id(), seed).orElseThrow().lesson().orElseThrow();
          assertThat(variant.title()).isEqualTo(listed.title());
          assertThat(variant.minutes()).isEqualTo(listed.minutes());
        }
      }
    }
  }

  @Test
  void sceneIsPresentedOnlyOnceUnsavedWorkIsGivenUp() throws IOException {
    try (var lab = new PulsedLab()) {
      var model = lab.model();
      var question = model.gate().confirmation();
      model.editor().open();
      lab.until(model.editor().shownProperty()::get);
      model.editor().text().type("say: Mine");

      model.run().present(BundledLecture.REPLICAS, 4);
      lab.until(() -> !question.questionProperty().get().isEmpty());
      question.dismiss();
      lab.until(() -> !model.isBusy());
      assertThat(model.appearance().projectorProperty().get()).isFalse();
      assertThat(model.editor().text().textProperty().get()).isEqualTo("say: Mine");

      model.run().present(BundledLecture.REPLICAS, 4);
      lab.until(() -> !question.questionProperty().get().isEmpty());
      question.chooseAlternative();
      model.steps().next(); // pressed before the scene is shown
      lab.until(() -> model.appearance().projectorProperty().get() && !model.isBusy());
      var outline = model.timeline().script().outline();
      assertThat(outline.index()).isEqualTo(4);
      assertThat(outline.press().map(Press::kind)).contains(Press.Kind.SAY);
    }
  }
}
