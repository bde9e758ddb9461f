package dev.troupe.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.Security;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Tag("slow")
class RenewedKeyStoreTest {
  private static final String PASSWORD = "throw-away";

  @TempDir private Path folder;

  private void addKey(Path store, String alias, String start) throws Exception {
    String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    var command =
        List.of(
            keytool,
            "-genkeypair",
            "-alias",
            alias,
            "-keyalg",
            "EC",
            "-dname",
            "CN=" + alias,
            "-startdate",
            start,
            "-validity",
            "30",
            "-keystore",
            store.toString(),
            "-storepass",
            PASSWORD);
    var log = folder.resolve("keytool.log").toFile();
    var process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log);
    assertThat(process.start().waitFor()).isZero();
  }

  @Test
  void apiPresentsTheValidCertificateBesideAnExpiredOne() throws Exception {
    Path file = folder.resolve("keys.p12");
    addKey(file, "node-2026", "-60d");
    addKey(file, "node-2027", "-1d");
    Security.setProperty("ssl.KeyManagerFactory.algorithm", "SunX509"); // the JDK's default
    String key = "troupe.node.http.key-store";
    var config = ConfigFactory.parseMap(Map.of(key, file.toString(), key + "-password", PASSWORD));

    SSLContext server = TlsStores.http(config).orElseThrow();

    assertThat(certificateOf(server, file).getSubjectX500Principal()).hasToString("CN=node-2027");
  }

  private static X509Certificate certificateOf(SSLContext server, Path trusted) throws Exception {
    var trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(KeyStore.getInstance(trusted.toFile(), PASSWORD.toCharArray()));
    var client = SSLContext.getInstance("TLS");
    client.init(null, trust.getTrustManagers(), null);
    var host = InetAddress.getLoopbackAddress();
    try (var listener = server.getServerSocketFactory().createServerSocket(0, 1, host);
        var socket =
            (SSLSocket) client.getSocketFactory().createSocket(host, listener.getLocalPort());
        var accepted = (SSLSocket) listener.accept()) {
      var handshake = new FutureTask<>(accepted::getSession);
      Thread.ofVirtual().start(handshake);
      var certificate = (X509Certificate) socket.getSession().getPeerCertificates()[0];
      handshake.get();
      return certificate;
    }
  }
}
