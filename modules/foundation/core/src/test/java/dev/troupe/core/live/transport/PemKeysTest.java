package dev.troupe.core.live.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.core.settings.SettingsException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class PemKeysTest {

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "genrsa -traditional, RSA PRIVATE",
    "genrsa, PRIVATE",
    "ecparam -genkey -name prime256v1, EC PRIVATE",
    "ecparam -genkey -name secp384r1, EC PRIVATE",
    "ecparam -genkey -name secp521r1, EC PRIVATE",
    "genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256, PRIVATE",
    "genpkey -algorithm ed25519, PRIVATE"
  })
  void everyKeyFormatOfCertManagerIsRead(String generator, String label) throws Exception {
    var files = PemFiles.create(folder).issue(generator, 1, PemFiles.BOTH);
    assertThat(folder.resolve("tls.key")).content().contains("BEGIN " + label);
    assertThat(files.read().expiry()).isInTheFuture();
  }

  @ParameterizedTest
  @CsvSource({
    "0, 'serverAuth,clientAuth', not valid now",
    "1, serverAuth, key usage",
    "1, clientAuth, key usage"
  })
  void unusableCertificateIsRejected(int days, String usages, String cause) throws Exception {
    var files = PemFiles.create(folder).issue(PemFiles.EC, days, usages);
    assertThatThrownBy(files::read).hasMessageContainingAll("certificate-file", cause);
  }

  @ParameterizedTest
  @CsvSource({"tls.key, is not the key of", "ca.crt, does not accept"})
  void foreignEmptyOrMissingFileIsRejected(String name, String cause) throws Exception {
    var files = PemFiles.create(folder);
    Path foreign = PemFiles.create(folder.resolve("other")).folder().resolve(name);
    Path file = Files.write(folder.resolve(name), Files.readAllBytes(foreign));
    assertThatThrownBy(files::read)
        .isInstanceOf(SettingsException.class)
        .hasMessageContainingAll(name, cause);
    Files.writeString(file, "");
    assertThatThrownBy(files::read).hasMessageContainingAll(name, "in PEM format");
    Files.delete(file);
    assertThatThrownBy(files::read).hasMessageContainingAll(name, "cannot be read");
  }

  @Test
  void halfWrittenBundleIsRejected() throws Exception {
    var files = PemFiles.create(folder);
    String authority = Files.readString(folder.resolve("ca.crt"));
    Files.writeString(folder.resolve("ca.crt"), authority + authority.substring(0, 100));
    assertThatThrownBy(files::read).hasMessageContainingAll("ca.crt", "incomplete");
  }

  @Test
  void certificateThatNoClientAcceptsIsRejected() throws Exception {
    var files =
        PemFiles.create(folder).issue(PemFiles.EC, 1, PemFiles.BOTH + "\nnsCertType=client");
    assertThatThrownBy(files::read).hasMessageContaining("SSL server");
  }
}
