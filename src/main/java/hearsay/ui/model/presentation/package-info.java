/// What the window or a web page shows and conceals, as a function of the mode and the place.
package hearsay.ui.model.presentation;
