package hearsay.ui.graph.discovery;

import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Route;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/// The bounds of the discovery server and the lines that lead to it from the node cards. `routes`
/// is keyed by node name.
record ServerPlan(Box box, Map<String, Route> routes) {
  ServerPlan {
    routes = Collections.unmodifiableMap(new LinkedHashMap<>(routes));
  }
}
