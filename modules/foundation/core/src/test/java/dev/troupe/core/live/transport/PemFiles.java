package dev.troupe.core.live.transport;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;

/** A throw-away CA and one node's files, written by OpenSSL. */
record PemFiles(Path folder) {

  static final String EC = "ecparam -genkey -name prime256v1";
  static final String BOTH = "serverAuth,clientAuth";

  static PemFiles create(Path folder) throws Exception {
    var files = new PemFiles(Files.createDirectories(folder));
    files.openssl("req -x509 -newkey ed25519 -nodes -subj /CN=ca -keyout ca.key -out ca.crt");
    return files.issue(EC, 1, BOTH);
  }

  PemFiles issue(String generator, int days, String usages) throws Exception {
    Files.writeString(folder.resolve("usages"), "extendedKeyUsage=" + usages);
    openssl(generator + " -out tls.key");
    openssl("req -new -key tls.key -subj /CN=node -out request");
    openssl(
        "x509 -req -in request -CA ca.crt -CAkey ca.key -extfile usages -out tls.crt -days "
            + days);
    return this;
  }

  Config settings() {
    return ConfigFactory.parseMap(
            Map.of(
                "troupe.cluster.tls.directory",
                folder.toString(),
                "troupe.cluster.tls.reload-interval",
                "200ms"))
        .withFallback(ConfigFactory.parseResources("troupe-tls.conf"));
  }

  PemKeys read() {
    return PemKeys.read(ConfigFactory.load(settings()));
  }

  private void openssl(String arguments) throws Exception {
    Process process;
    try {
      process =
          new ProcessBuilder(("openssl " + arguments).split(" "))
              .directory(folder.toFile())
              .redirectErrorStream(true)
              .start();
    } catch (IOException e) {
      process = Assumptions.abort("openssl is not on the PATH: install OpenSSL 3");
    }
    String output = new String(process.getInputStream().readAllBytes());
    assertThat(process.waitFor()).as(output).isZero();
  }
}
