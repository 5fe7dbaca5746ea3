package hearsay.ui.model.presentation;

/// What views must hide because it could answer a question. Values, links and messages stay.
public enum Concealed {
  /// The events after the moment shown and the result of a restart, in a lecture or a problem.
  FUTURE,
  /// Expected curves and means, while a story has a question still to come.
  PREDICTIONS,
  /// The bar's offers to change the gossip or restart a node, while a lesson has a task or question
  /// left.
  REMEDY,
  /// Conclusions, such as the order of two events or the length of a message, while any question is
  /// open.
  CONCLUSIONS,
  /// The message bar's status, the verdicts on a partition's sides, and the table of their merge.
  STATUS,
  /// Which nodes are out of date, the gossip colours, and the description of the latest step. Only
  /// lessons hide these.
  PROGRESS,
  /// Whether a result is right or wrong, while a story's question is open.
  VERDICTS,
  /// The curves and routine messages that would tell a status which a lesson hides.
  TRAFFIC,
  /// Some results of earlier steps, exports and other labels, while a lesson's question is open.
  RESULTS,
  /// The whole graph, and any other statement of a node's value, while a lesson asks about a
  /// diagram.
  GRAPH,
  /// The whole space–time diagram.
  DIAGRAM,
  /// The entries and vectors on cards and messages, which count the updates in a node's past.
  STATE,
  /// The rule, the link faults and the steps, while a lesson asks the user to find a fault.
  SETUP,
  /// The text of the whole story.
  STORY
}
