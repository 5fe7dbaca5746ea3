import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.math.BigInteger;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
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
/// and the folder to create, which appears either complete or not at all. Progress goes to standard
/// output, and the reason for a failure to standard error. The variables `HEARSAY_PROXY_HOST`,
/// `_PORT`, `_USER` and `_PASSWORD` may name an HTTP proxy.
///
/// This runs on the old Java that started Maven, so it uses nothing newer than Java 11.
final class FetchJdk {
  private static final int TIMEOUT_MILLIS = 30_000;
  private static final int RENAME_ATTEMPTS = 60;
  private static final int RENAME_PAUSE_MILLIS = 500;
  private static final int PROGRESS_STEP_PERCENT = 5;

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

    System.out.println("Unpacking the JDK.");
    var jdk = Files.createDirectory(scratch.resolve("jdk"));
    if (address.getPath().endsWith(".zip")) {
      unzip(archive, jdk);
    } else {
      untar(archive, jdk);
    }
    rename(jdk, target);
  }

  /// Retries the rename, because Windows refuses it while a virus scanner has a file open.
  private static void rename(Path jdk, Path target) throws IOException, InterruptedException {
    // Another build may install the same JDK meanwhile.
    for (int attempt = 1; !Files.isDirectory(target); attempt++) {
      try {
        Files.move(jdk, target, StandardCopyOption.ATOMIC_MOVE);
      } catch (IOException e) {
        if (attempt == RENAME_ATTEMPTS) {
          throw e;
        }
        if (attempt == 1) {
          System.out.println("Waiting for another program to release the folder.");
        }
        Thread.sleep(RENAME_PAUSE_MILLIS);
      }
    }
  }

  /// Saves the archive, and returns its SHA-256 in hexadecimal.
  private static String download(URI address, Path archive)
      throws IOException, NoSuchAlgorithmException {
    var connection = open(address);
    connection.setConnectTimeout(TIMEOUT_MILLIS);
    connection.setReadTimeout(TIMEOUT_MILLIS);
    if (connection instanceof HttpURLConnection) {
      int status = ((HttpURLConnection) connection).getResponseCode();
      if (status != HttpURLConnection.HTTP_OK) {
        throw new IOException("the server answered with status " + status);
      }
    }
    var digest = MessageDigest.getInstance("SHA-256");
    try (var body = new DigestInputStream(connection.getInputStream(), digest);
        var file = Files.newOutputStream(archive)) {
      copy(body, file, connection.getContentLengthLong());
    }
    return String.format("%064x", new BigInteger(1, digest.digest()));
  }

  private static URLConnection open(URI address) throws IOException {
    var host = System.getenv("HEARSAY_PROXY_HOST");
    if (host == null) {
      return address.toURL().openConnection();
    }
    var user = System.getenv("HEARSAY_PROXY_USER");
    if (user != null) {
      logInToProxy(user, System.getenv("HEARSAY_PROXY_PASSWORD"));
    }
    int port = Integer.parseInt(System.getenv("HEARSAY_PROXY_PORT"));
    var proxy = new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(host, port));
    return address.toURL().openConnection(proxy);
  }

  private static void logInToProxy(String user, String password) {
    // By default, Java refuses Basic authentication for an HTTPS tunnel. Maven allows it.
    System.setProperty("jdk.http.auth.tunneling.disabledSchemes", "");
    Authenticator.setDefault(
        new Authenticator() {
          private boolean hasAnswered;

          @Override
          protected PasswordAuthentication getPasswordAuthentication() {
            // Java remembers a right password. It would try a wrong one 20 times, which can lock
            // the account.
            if (getRequestorType() != RequestorType.PROXY || hasAnswered) {
              return null;
            }
            hasAnswered = true;
            return new PasswordAuthentication(user, password.toCharArray());
          }
        });
  }

  /// Copies `length` bytes and prints the percentage, or copies all if `length` is negative.
  private static void copy(InputStream from, OutputStream to, long length) throws IOException {
    var buffer = new byte[1 << 16];
    long copied = 0;
    long shown = 0;
    System.out.print("Downloading:");
    try {
      for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
        to.write(buffer, 0, count);
        copied += count;
        long percent = length > 0 ? 100 * copied / length : 0;
        if (percent / PROGRESS_STEP_PERCENT > shown / PROGRESS_STEP_PERCENT) {
          shown = percent;
          System.out.print(" " + percent + "%");
        }
      }
    } finally {
      System.out.println();
    }
    if (copied < length) {
      throw new IOException("the transfer ended prematurely");
    }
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

  /// Unpacks the content of the archive's top folder, and checks that its Java starts, which it
  /// does not on a Linux without glibc.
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
