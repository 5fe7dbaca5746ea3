package hearsay.base.platform;

/// The JVM's machine code for Base64, whose decoder can overflow the heap in JDK 25 before 25.0.5.1
/// (CVE-2026-114938). `docs/security.md` says when the workaround can go.
public final class Base64Intrinsics {
  /// The option with which every child JVM starts. The launchers and `pom.xml` pass it too.
  public static final String OFF = "-XX:-UseBASE64Intrinsics";

  private Base64Intrinsics() {}
}
