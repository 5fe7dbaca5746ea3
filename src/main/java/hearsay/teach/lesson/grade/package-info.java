/// Grading of students' answers files and recordings. Start with [Homework].
///
/// The format of an answers file is described in `docs/grading-reference.md`.
package hearsay.teach.lesson.grade;
