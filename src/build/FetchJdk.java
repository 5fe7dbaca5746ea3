import java.io.IOException;
import java.math.BigInteger;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.Comparator;
import java.util.zip.ZipFile;

/// Downloads a JDK, checks it and unpacks it. The arguments are the archive's address, its SHA-256
/// and the folder to create, which appears either complete or not at all.
///
/// This runs on the old Java that started Maven, so it uses nothing newer than Java 11.
final class FetchJdk {
  private static final int TIMEOUT_MILLIS = 30_000;

  public static void main(String[] args) throws InterruptedException, NoSuchAlgorithmException {
    try {
      install(URI.create(args[0]), args[1], Path.of(args[2]));
    } catch (IOException | IllegalArgumentException e) {
      // The message of a subclass is often only the name of a host or file.
      System.err.println(e.getClass() == IOException.class ? e.getMessage() : e.toString());
      System.exit(1);
    }
  }

  private static void install(URI address, String sha256, Path target)
      throws IOException, InterruptedException, NoSuchAlgorithmException {
    if (!Files.isDirectory(target.getParent())) {
      Files.createDirectories(target.getParent());
    }
    var scratch = Files.createTempDirectory(target.getParent(), ".download-");
    // Unlike a finally block, a hook also runs after Ctrl+C.
    Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(scratch)));

    var archive = scratch.resolve("archive");
    var actual = download(address, archive);
    if (!actual.equalsIgnoreCase(sha256)) {
      throw new IOException("the archive's SHA-256 is " + actual + " instead of " + sha256);
    }

    var jdk = Files.createDirectory(scratch.resolve("jdk"));
    if (address.getPath().endsWith(".zip")) {
      unzip(archive, jdk);
    } else {
      untar(archive, jdk);
    }

    try {
      Files.move(jdk, target, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      // Another build may have installed the same JDK meanwhile.
      if (!Files.isDirectory(target)) {
        throw e;
      }
    }
  }

  /// Saves the archive, and returns its SHA-256 in hexadecimal.
  private static String download(URI address, Path archive)
      throws IOException, NoSuchAlgorithmException {
    var connection = address.toURL().openConnection();
    connection.setConnectTimeout(TIMEOUT_MILLIS);
    connection.setReadTimeout(TIMEOUT_MILLIS);
    if (connection instanceof HttpURLConnection) {
      int status = ((HttpURLConnection) connection).getResponseCode();
      if (status != HttpURLConnection.HTTP_OK) {
        throw new IOException("the server answered with status " + status);
      }
    }
    var digest = MessageDigest.getInstance("SHA-256");
    try (var body = new DigestInputStream(connection.getInputStream(), digest)) {
      if (Files.copy(body, archive) < connection.getContentLengthLong()) {
        throw new IOException("the transfer ended prematurely");
      }
    }
    return String.format("%064x", new BigInteger(1, digest.digest()));
  }

  /// Unpacks the content of the archive's top folder.
  private static void unzip(Path archive, Path jdk) throws IOException {
    try (var zip = new ZipFile(archive.toFile())) {
      for (var entry : Collections.list(zip.entries())) {
        var file = jdk.resolve(entry.getName().replaceFirst("^[^/]*/", "")).normalize();
        if (!file.startsWith(jdk.normalize())) {
          throw new IOException("the archive has a file outside its folder: " + entry);
        }
        if (!entry.isDirectory()) {
          Files.createDirectories(file.getParent());
          Files.copy(zip.getInputStream(entry), file);
        }
      }
    }
  }

  /// Unpacks the content of the archive's top folder, and checks that its Java starts. One JDK that
  /// does not, for example for lack of glibc, would make Maven overlook all others.
  private static void untar(Path archive, Path jdk) throws IOException, InterruptedException {
    run("tar", "-xzof", archive.toString(), "--strip-components=1", "-C", jdk.toString());
    var macHome = jdk.resolve("Contents/Home");
    run((Files.isDirectory(macHome) ? macHome : jdk).resolve("bin/java").toString(), "-version");
  }

  private static void run(String... command) throws IOException, InterruptedException {
    var process = new ProcessBuilder(command).redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes());
    if (process.waitFor() != 0) {
      throw new IOException(command[0] + " failed: " + output.strip());
    }
  }

  private static void delete(Path folder) {
    try (var files = Files.walk(folder)) {
      files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
    } catch (IOException e) {
      System.err.println("Could not delete " + folder + ": " + e);
    }
  }
}
