package dev.troupe.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.billing.Billing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.springframework.boot.loader.tools.Library;
import org.springframework.boot.loader.tools.LibraryScope;
import org.springframework.boot.loader.tools.Repackager;

/** Builds what a team deploys: the repackaged jar, and the files that production needs. */
record BillingJar(Path folder) {
  static final String TOKEN = "admin-0123456789abcdef";
  private static final String PASSWORD = "throw-away";

  Path jar() {
    return folder.resolve("billing.jar");
  }

  void repackage() throws IOException {
    pack(Path.of("target/test-classes"), "com", jar());
    var repackager = new Repackager(jar().toFile());
    repackager.setMainClass(Billing.class.getName());
    List<Path> classPath = Jdk.classPath();
    repackager.repackage(
        libraries -> {
          for (int i = 0; i < classPath.size(); i++) {
            Path entry = classPath.get(i);
            // This application shows that the starter works without Spring's transactions.
            boolean isOmitted = entry.getFileName().toString().matches("spring-(tx|jdbc)-.*");
            if (!isOmitted && !entry.endsWith("test-classes")) {
              Path file =
                  Files.isDirectory(entry) ? pack(entry, "", folder.resolve(i + ".jar")) : entry;
              libraries.library(new Library(file.toFile(), LibraryScope.COMPILE));
            }
          }
        });
  }

  private static Path pack(Path classes, String below, Path jar) throws IOException {
    try (var to = new JarOutputStream(Files.newOutputStream(jar));
        var files = Files.walk(classes.resolve(below))) {
      for (Path file : files.filter(it -> !it.equals(classes)).toList()) {
        boolean isFolder = Files.isDirectory(file);
        to.putNextEntry(new JarEntry(classes.relativize(file) + (isFolder ? "/" : "")));
        if (!isFolder) {
          Files.copy(file, to);
        }
      }
    }
    return jar;
  }

  /** Writes a token and self-signed keys, and returns a client's context that trusts them. */
  SSLContext createSecrets(String hosts) throws Exception {
    Files.writeString(folder.resolve("admin.tokens"), TOKEN);
    Path file = folder.resolve("keys.p12");
    var keytool =
        Jdk.start(
            "keytool",
            folder.resolve("keytool.log"),
            List.of(
                "-genkeypair",
                "-alias",
                "app",
                "-keyalg",
                "EC",
                "-dname",
                "CN=app",
                "-ext",
                "san=" + hosts,
                "-keystore",
                file.toString(),
                "-storepass",
                PASSWORD));
    assertThat(keytool.waitFor()).isZero();
    var store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    writePem("tls.key", "PRIVATE KEY", store.getKey("app", PASSWORD.toCharArray()).getEncoded());
    writePem("tls.crt", "CERTIFICATE", store.getCertificate("app").getEncoded());
    Files.copy(folder.resolve("tls.crt"), folder.resolve("ca.crt"));
    var trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    var context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }

  private void writePem(String file, String label, byte[] content) throws IOException {
    Files.writeString(
        folder.resolve(file),
        "-----BEGIN %s-----%n%s%n-----END %1$s-----%n"
            .formatted(label, Base64.getMimeEncoder().encodeToString(content)));
  }
}
