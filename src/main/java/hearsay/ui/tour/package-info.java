/// Automated tours that operate the real window and take screenshots. Start with [Tour].
///
/// Most tour steps use the mouse and keyboard. They read the journal only to wait for conditions
/// and to check results. [LessonTour] calls the view model directly instead of simulating input.
package hearsay.ui.tour;
