package dev.troupe.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.settings.SettingsException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApiServerTest {

  @TempDir Path folder;

  private static NodeSettings settings(String http) {
    String node = "troupe.node { id = a, roles = [member], data = unused, http { %s } }";
    return NodeSettings.from(
        NodeConfig.over(ConfigFactory.parseString(node.formatted(http))), Roles.standard());
  }

  @Test
  void warnsOfMissingTokensOrTlsOnlyBeyondLoopback() throws Exception {
    var any = InetAddress.getByAddress(new byte[4]);
    assertThat(ApiServer.warning(settings(""), InetAddress.getLoopbackAddress())).isEmpty();
    assertThat(ApiServer.warning(settings(""), any).orElseThrow())
        .contains("without authentication");
    Path tokens = Files.writeString(folder.resolve("tokens"), "0123456789abcdef");
    assertThat(
            ApiServer.warning(settings("read-token-file = \"" + tokens + "\""), any).orElseThrow())
        .contains("without TLS");
  }

  @Test
  void unusableKeyStoreIsRejectedWithoutItsPassword() throws Exception {
    Path store = Files.writeString(folder.resolve("node.p12"), "not a key store");
    assertThatThrownBy(
            () -> settings("key-store = \"%s\", key-store-password = hush".formatted(store)))
        .isInstanceOf(SettingsException.class)
        .hasMessageContainingAll("troupe.node.http.key-store", "PKCS #12")
        .hasMessageNotContaining("hush");
  }
}
