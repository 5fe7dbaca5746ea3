package hearsay;

import org.junit.platform.suite.api.ConfigurationParameter;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/// The tests of `viz`, which the build runs in one process while two others take the rest. Spread
/// over all three, each would load and compile the toolkit for itself. The name makes it the first.
@Suite
@SelectPackages("hearsay.viz")
@ConfigurationParameter(
    key = "junit.jupiter.testclass.order.default",
    value = "org.junit.jupiter.api.ClassOrderer$ClassName")
class AllViewsTest {}
