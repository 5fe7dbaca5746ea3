/// The pane for editing link faults, and for dropping or duplicating single messages. The cluster
/// layer supplies the preview ([hearsay.cluster.link.FaultsPreview]). Start reading at
/// [hearsay.ui.faults.FaultsViewModel].
package hearsay.ui.faults;
