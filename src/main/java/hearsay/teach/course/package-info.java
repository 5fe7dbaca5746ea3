/// The course for students: its topics in order, and the further lessons.
package hearsay.teach.course;
