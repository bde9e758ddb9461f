package dev.troupe.core.live.transport;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.typesafe.config.Config;
import dev.troupe.core.settings.Keys;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.apiguardian.api.API;

/**
 * The checked contents of the PEM files that {@code troupe.cluster.tls} names.
 *
 * @param chain this node's certificate, followed by any intermediate ones
 */
@API(status = API.Status.INTERNAL)
public record PemKeys(List<X509Certificate> chain, SSLContext context) {

  private static final String KEY = "troupe.cluster.tls.key-file";
  private static final String CERTIFICATE = "troupe.cluster.tls.certificate-file";
  private static final String CA = "troupe.cluster.tls.ca-file";
  private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
  private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
  private static final String ANY_USAGE = "2.5.29.37.0";

  private interface Parser<T> {
    T parse(String pem) throws GeneralSecurityException, IOException;
  }

  /**
   * Reads the files, and checks that two nodes with them would accept each other.
   *
   * @throws dev.troupe.core.settings.SettingsException naming the unusable file and the cause
   */
  public static PemKeys read(Config config) {
    var keys = new Keys(config);
    var chain = parse(keys, CERTIFICATE, PemKeys::certificates);
    checkUsable(keys, CERTIFICATE, chain.getFirst(), true);
    var key = parse(keys, KEY, pem -> privateKey(pem, chain.getFirst().getPublicKey()));
    var array = chain.toArray(X509Certificate[]::new);
    return new PemKeys(chain, parse(keys, CA, pem -> context(key, array, certificates(pem))));
  }

  /** Rejects the setting unless its certificate is valid now for a server, and maybe a client. */
  public static void checkUsable(
      Keys keys, String setting, X509Certificate certificate, boolean isClient) {
    try {
      certificate.checkValidity();
      var usages = certificate.getExtendedKeyUsage();
      var needed = isClient ? List.of(SERVER_AUTH, CLIENT_AUTH) : List.of(SERVER_AUTH);
      if (usages != null && !usages.contains(ANY_USAGE) && !usages.containsAll(needed)) {
        throw keys.refuse(
            setting,
            "its certificate lacks an extended key usage: issue it for serverAuth and clientAuth");
      }
    } catch (CertificateException e) {
      throw keys.refuse(
          setting,
          "its certificate is not valid now (%s): renew it, or correct this node's clock"
              .formatted(e.getMessage()));
    }
  }

  Instant expiry() {
    return Collections.min(chain.stream().map(it -> it.getNotAfter().toInstant()).toList());
  }

  private static <T> T parse(Keys keys, String setting, Parser<T> parser) {
    try {
      return parser.parse(Files.readString(Path.of(keys.text(setting)), ISO_8859_1));
    } catch (IOException e) {
      throw keys.refuse(setting, "it cannot be read (%s): name a readable PEM file".formatted(e));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw keys.refuse(setting, "it cannot be used for TLS: " + e.getMessage());
    }
  }

  /** Group 1 of each result is the label, and group 2 the content in Base64. */
  private static List<MatchResult> blocks(String pem, String label, String name)
      throws GeneralSecurityException {
    if (pem.lastIndexOf("-----BEGIN") > pem.lastIndexOf("-----END")) {
      throw new GeneralSecurityException("its last PEM block is incomplete");
    }
    var block = Pattern.compile("-----BEGIN (" + label + ")-----([^-]*)-----END");
    var blocks = block.matcher(pem).results().toList();
    if (blocks.isEmpty()) {
      throw new GeneralSecurityException("it has no " + name + " in PEM format");
    }
    return blocks;
  }

  private static List<X509Certificate> certificates(String pem) throws GeneralSecurityException {
    var factory = CertificateFactory.getInstance("X.509");
    var certificates = new ArrayList<X509Certificate>();
    for (MatchResult block : blocks(pem, "CERTIFICATE", "certificate")) {
      var der = new ByteArrayInputStream(Base64.getMimeDecoder().decode(block.group(2)));
      certificates.add((X509Certificate) factory.generateCertificate(der));
    }
    return certificates;
  }

  private static PrivateKey privateKey(String pem, PublicKey certified)
      throws GeneralSecurityException {
    var block = blocks(pem, "(?:RSA |EC )?PRIVATE KEY", "unencrypted private key").getFirst();
    byte[] der = Base64.getMimeDecoder().decode(block.group(2));
    var spec =
        new PKCS8EncodedKeySpec(block.group(1).equals("PRIVATE KEY") ? der : pkcs8(der, certified));
    var signature =
        Signature.getInstance(
            switch (certified.getAlgorithm()) {
              case "RSA" -> "SHA256withRSA";
              case "EC" -> "SHA256withECDSA";
              default -> certified.getAlgorithm();
            });
    String mismatch = "it is not the key of the first certificate in " + CERTIFICATE;
    try {
      PrivateKey key = KeyFactory.getInstance(certified.getAlgorithm()).generatePrivate(spec);
      signature.initSign(key);
      signature.update(certified.getEncoded());
      byte[] signed = signature.sign();
      signature.initVerify(certified);
      signature.update(certified.getEncoded());
      if (signature.verify(signed)) {
        return key;
      }
    } catch (GeneralSecurityException e) {
      mismatch += " (" + e.getMessage() + ")";
    }
    throw new KeyException(mismatch);
  }

  /**
   * Wraps a PKCS #1 or SEC 1 key, which the JDK cannot read, as {@code SEQUENCE {0, algorithm,
   * OCTET STRING key}}. The algorithm is the first element of the encoded public key.
   */
  private static byte[] pkcs8(byte[] key, PublicKey certified) {
    byte[] info = certified.getEncoded();
    int start = info[1] < 0 ? 2 + (info[1] & 0x7f) : 2;
    int length = 2 + (info[start + 1] & 0x7f);
    byte[] version = der(0x02, new byte[1]);
    byte[] octets = der(0x04, key);
    var content = ByteBuffer.allocate(version.length + length + octets.length);
    return der(0x30, content.put(version).put(info, start, length).put(octets).array());
  }

  private static byte[] der(int tag, byte[] content) {
    int size = content.length;
    byte[] length =
        size < 128
            ? new byte[] {(byte) size}
            : size < 256
                ? new byte[] {(byte) 0x81, (byte) size}
                : new byte[] {(byte) 0x82, (byte) (size >> 8), (byte) size};
    return ByteBuffer.allocate(1 + length.length + size)
        .put((byte) tag)
        .put(length)
        .put(content)
        .array();
  }

  private static SSLContext context(
      PrivateKey key, X509Certificate[] chain, List<X509Certificate> authorities)
      throws GeneralSecurityException, IOException {
    var store = KeyStore.getInstance("JKS"); // in memory; PKCS #12 would derive keys slowly
    store.load(null, null);
    for (X509Certificate authority : authorities) {
      store.setCertificateEntry("ca-" + store.size(), authority);
    }
    var trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store); // before the node's own certificate is added, which it would trust too
    try {
      var peer = (X509TrustManager) trust.getTrustManagers()[0];
      peer.checkClientTrusted(chain, "UNKNOWN");
      peer.checkServerTrusted(chain, "UNKNOWN");
    } catch (CertificateException e) {
      throw new CertificateException(
          "it does not accept this node's certificate (%s). Check its issuer, intermediate certificates and usages"
              .formatted(e.getMessage()));
    }
    store.setKeyEntry("node", key, new char[0], chain);
    var own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    own.init(store, new char[0]);
    var context = SSLContext.getInstance("TLS");
    context.init(own.getKeyManagers(), trust.getTrustManagers(), null);
    return context;
  }
}
