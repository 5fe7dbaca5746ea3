package hearsay.run;

/// The place at which the user left a run by beginning another scene. *Next* leads from there to
/// that scene, and *Back* from that scene to there.
///
/// @param taken the steps before that place
/// @param said the presses of words that followed the last of them
/// @param dropsRest whether the user gave up the later steps, by beginning an empty scene
record Exit(int taken, int said, boolean dropsRest) {}
