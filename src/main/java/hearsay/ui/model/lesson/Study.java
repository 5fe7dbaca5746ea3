package hearsay.ui.model.lesson;

import hearsay.base.text.Texts;
import hearsay.teach.course.Course;
import hearsay.teach.course.CourseTopic;
import hearsay.teach.course.CourseTopic.Part;
import hearsay.teach.lesson.grade.SavedProgress;
import hearsay.teach.lesson.grade.Score;
import hearsay.teach.lesson.play.PageVisit;
import hearsay.ui.model.lesson.Lessons.View;
import hearsay.ui.model.lesson.StudyPlan.Next;
import hearsay.ui.model.message.Confirmation;
import hearsay.ui.model.mode.ModeSwitch;
import hearsay.ui.model.work.Entry.Place;
import hearsay.ui.model.work.ProblemRows;
import hearsay.ui.model.work.StudentWork;
import hearsay.ui.model.work.Work;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/// View model of *Study* and of every *Continue* button. It opens the parts of the [Course], and
/// records what the student shows in them. Application thread only.
public final class Study {
  private static final Texts STUDY = Texts.of(Study.class, "study");
  private static final long REPLAN_MILLIS = 10_000;

  private final Lessons lessons;
  private final TopicScenes scenes;
  private final Practice practice;
  private final StudentWork work;
  private final Confirmation confirmation;
  private final ReadOnlyObjectWrapper<StudyPlan> plan = new ReadOnlyObjectWrapper<>();
  private long plannedMillis;

  /// The part that was opened last, until the student works on it.
  private @Nullable OpenedPart opened;

  public Study(
      Lessons lessons,
      TopicScenes scenes,
      StudentWork work,
      ModeSwitch modes,
      Confirmation confirmation) {
    practice = new Practice(work, modes);
    this.lessons = lessons;
    this.scenes = scenes;
    this.work = work;
    this.confirmation = confirmation;
    work.property().subscribe(_ -> followWork());
    work.setOnErased(this::forgetOpenWork);
    lessons.viewProperty().subscribe((_, view) -> followLesson(view));
    practice.attemptProperty().subscribe((_, attempt) -> followProblem(attempt));
  }

  public ReadOnlyObjectProperty<StudyPlan> planProperty() {
    return plan.getReadOnlyProperty();
  }

  public ReadOnlyObjectProperty<Work> workProperty() {
    return work.property();
  }

  public Work work() {
    return work.get();
  }

  /// Whether the student has begun something that *Continue* leads on from.
  public boolean isUnderWay() {
    return switch (plan.get().next()) {
      case Next.OtherLesson _ -> true;
      case Next.InTopic _, Next.Review _ ->
          plan.get().topics().stream().anyMatch(StudyPlan.Standing::isBegun);
      case Next.Done _ -> false;
    };
  }

  public TopicScenes scenes() {
    return scenes;
  }

  public Practice practice() {
    return practice;
  }

  /// A review also becomes due with time.
  public void onFrame() {
    practice.onFrame();
    scenes.onFrame();
    if (System.currentTimeMillis() - plannedMillis > REPLAN_MILLIS) {
      update();
    }
  }

  private void update() {
    plannedMillis = System.currentTimeMillis();
    var now = StudyPlan.of(lessons.opener().attempts(), plannedMillis);
    if (!now.equals(plan.get())) {
      plan.set(now);
    }
  }

  private void followWork() {
    var part = opened;
    if (part != null && part.isWorkedOn().test(work())) {
      opened = null;
      work.add(part.place());
    }
    update();
  }

  private void visit(OpenedPart part) {
    opened = part;
    lessons.contents().tabProperty().set(CourseContents.STUDY_TAB);
  }

  private void followLesson(View view) {
    // A review comes between other things, so the student's place stays where it was.
    if (view instanceof View.Playing(_, var progress) && !progress.isReview()) {
      var key = lessons.key().orElseThrow();
      long now = work.nextMillis();
      visit(
          Course.ofLesson(key)
              .map(topic -> OpenedPart.of(topic, Part.TRY, now))
              .orElseGet(() -> OpenedPart.ofOtherLesson(key, work().place(), now)));
    }
    update();
  }

  /// Whether an attempt is complete, without a mistake or help. Hints cost no point, but are help.
  public static boolean isPassed(View.Playing attempt) {
    var visits = attempt.progress().visits();
    return attempt.progress().isComplete(attempt.lesson())
        && Score.of(attempt.lesson(), attempt.progress()).isFull()
        && visits.stream().mapToInt(PageVisit::hints).sum() == 0;
  }

  private void followProblem(Practice.@Nullable Attempt attempt) {
    if (attempt != null && attempt.handout().problem() != null) {
      lessons.contents().tabProperty().set(CourseContents.STUDY_TAB);
    }
  }

  /// Opens the next thing, or the course panel once every topic is ready.
  public void proceed() {
    switch (plan.get().next()) {
      case Next.Review(var topic) -> lessons.opener().review(topic.lesson());
      case Next.InTopic(var topic, var part) -> open(topic, part);
      case Next.OtherLesson(var key, _) -> lessons.opener().resume(key);
      case Next.Done _ -> lessons.choose();
    }
  }

  /// Opens a part where it was left.
  public void open(CourseTopic topic, Part part) {
    visit(OpenedPart.of(topic, part, work.nextMillis()));
    switch (part) {
      case WATCH ->
          scenes.open(topic, plan.get().of(topic).firstUnwatched() % topic.scenes().size());
      case TRY -> lessons.opener().resume(topic.lesson());
      case PRACTISE -> practice.open(topic.problems().orElseThrow());
    }
  }

  /// Opens the scene that explains the open problem. *Continue* then returns to the problem.
  public void explainProblem() {
    var topic = Course.ofProblems(practice.topic());
    opened = null;
    work.add(new Place(topic.id(), StudyPlan.LEFT_PROBLEM, ""));
    scenes.open(topic, topic.scenes().size() - 1);
  }

  /// Says what [#proceed] opens, such as "Watch: Lost updates".
  public String describeNext() {
    return switch (plan.get().next()) {
      case Next.Review(var topic) ->
          STUDY.get("next.again", plan.get().of(topic).missed(), topic.title());
      case Next.InTopic(var topic, var part) -> STUDY.get("next", name(part), topic.title());
      case Next.OtherLesson(_, var title) -> STUDY.get("next", name(Part.TRY), title);
      case Next.Done _ -> STUDY.get("next.done");
    };
  }

  /// The text of every *Continue* button.
  public static String continueText() {
    return STUDY.get("continue");
  }

  public static String name(Part part) {
    return switch (part) {
      case WATCH -> STUDY.get("watch");
      case TRY -> STUDY.get("try");
      case PRACTISE -> STUDY.get("practise");
    };
  }

  /// Says at the end of a part that its topic is ready, or what that still needs.
  public String describe(CourseTopic topic) {
    var standing = plan.get().of(topic);
    if (standing.isReady()) {
      return STUDY.get("ready", topic.title(), plan.get().readyTopics(), Course.TOPICS.size());
    }
    int problems = ProblemRows.NEEDED - standing.problemsInARow();
    if (standing.isPassed()) {
      return STUDY.get("needs.problems", problems);
    }
    var lesson =
        standing.missed() > 0
            ? STUDY.get("needs.review", standing.missed(), StudyPlan.REVIEW_DELAY.toMinutes())
            : STUDY.get("needs.lesson");
    return standing.isDone(Part.PRACTISE)
        ? lesson
        : lesson + " " + STUDY.get("needs.also", problems);
  }

  /// The topic of the open lesson, unless that is a further lesson or a teacher's file.
  public Optional<CourseTopic> topicOfLesson() {
    return lessons.key().flatMap(Course::ofLesson);
  }

  /// Forgets all answers and progress, once the user has agreed.
  public void askToForget() {
    confirmation.ask(
        () -> STUDY.get("forget"),
        () -> STUDY.get("forget.yes"),
        () -> {
          forgetOpenWork();
          work.erase();
          lessons.choose();
        });
  }

  private void forgetOpenWork() {
    opened = null;
    lessons.forget();
    practice.forget();
    scenes.forget();
  }

  /// Returns what *Save my progress* writes.
  public SavedProgress progress(String student) {
    return StudyPlan.progress(work(), student);
  }
}
