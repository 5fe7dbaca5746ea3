/// The view model of the scaling and mass failure experiments.
package hearsay.ui.model.experiment;
