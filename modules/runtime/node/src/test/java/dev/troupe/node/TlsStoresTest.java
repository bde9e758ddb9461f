package dev.troupe.node;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TlsStoresTest {

  private static void check(Map<String, String> ssl) {
    TlsStores.check(
        ConfigFactory.load(
            ConfigFactory.parseMap(ssl)
                .atPath("pekko.remote.artery.ssl")
                .withFallback(
                    ConfigFactory.parseString("pekko.remote.artery.transport = tls-tcp"))));
  }

  @Test
  void anotherProviderNeedsNoStores() {
    String provider = "org.apache.pekko.remote.artery.tcp.ssl.RotatingKeysSSLEngineProvider";
    assertThatCode(() -> check(Map.of("ssl-engine-provider", provider))).doesNotThrowAnyException();
  }

  @Test
  @Tag("slow")
  void trustStoreWithoutACertificateIsRejected(@TempDir Path folder) throws Exception {
    var authority = new Certificates(folder);
    var settings =
        Map.of(
            "config-ssl-engine.key-store",
            authority.keyStore("node", "127.0.0.1").toString(),
            "config-ssl-engine.trust-store",
            authority.trustStore().toString(),
            "config-ssl-engine.key-store-password",
            Certificates.PASSWORD,
            "config-ssl-engine.key-password",
            Certificates.PASSWORD,
            "config-ssl-engine.trust-store-password",
            Certificates.PASSWORD);
    check(settings);

    var empty = KeyStore.getInstance("PKCS12");
    empty.load(null, null);
    try (var out = Files.newOutputStream(authority.trustStore())) {
      empty.store(out, Certificates.PASSWORD.toCharArray());
    }
    assertThatThrownBy(() -> check(settings))
        .hasMessageContainingAll("trust-store", "keytool -importcert");
  }
}
