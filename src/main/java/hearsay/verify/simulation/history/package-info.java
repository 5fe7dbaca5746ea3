/// Black-box checking of a counter. A history contains only the clients' calls and the returned
/// values, so the checker shares no code or assumptions with the nodes.
package hearsay.verify.simulation.history;
