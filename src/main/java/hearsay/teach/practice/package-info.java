/// Practice problems: stories whose labels are boxes to fill in. It generates them, and finds the
/// first mistake in a student's answers.
package hearsay.teach.practice;
