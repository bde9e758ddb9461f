package dev.troupe.membership.gossip;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueType;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.Keys;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.text.Utf8;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;

/** Reads the key ring that the settings describe. Secrets are in files, never in the settings. */
record KeyFiles(Config config, Keys keys) {

  private static final String PATH = "troupe.gossip.";
  private static final int MIN_SECRET_BYTES = 32; // as long as the hash, RFC 2104 §3

  /**
   * @throws SettingsException naming the invalid key; the message never contains a secret
   */
  static KeyRing read(Config config) {
    var files = new KeyFiles(config, new Keys(config));
    String kind = files.keys.text(PATH + "signatures");
    return switch (kind) {
      case "none" -> KeyRing.NONE;
      case "shared-key" -> files.shared(PATH + "shared-key");
      case "ed25519" -> files.perNode(PATH + "ed25519");
      default -> throw files.keys.refuse(PATH + "signatures", "use none, shared-key or ed25519");
    };
  }

  private KeyRing shared(String path) {
    SortedMap<String, SecretKey> accepted = new TreeMap<>();
    for (String name : names(path + ".accepted")) {
      accepted.put(name, secret(join(path + ".accepted", name)));
    }
    String use = keys.text(path + ".use");
    return keys.validated(path + ".use", () -> new KeyRing.Shared(use, accepted));
  }

  private KeyRing perNode(String path) {
    SortedMap<NodeId, SortedMap<String, PublicKey>> accepted = new TreeMap<>();
    for (String name : names(path + ".accepted")) {
      String node = join(path + ".accepted", name);
      SortedMap<String, PublicKey> of = new TreeMap<>();
      for (String key : names(node)) {
        of.put(key, publicKey(join(node, key)));
      }
      accepted.put(keys.validated(node, () -> new NodeId(name)), of);
    }
    String use = keys.text(path + ".use");
    return keys.validated(
        path + ".accepted",
        () -> new KeyRing.PerNode(use, privateKey(path + ".private-key"), accepted));
  }

  private SecretKey secret(String key) {
    String remedy =
        "make it a file of %d or more random bytes in Base64".formatted(MIN_SECRET_BYTES);
    byte[] secret = decoded(content(key, remedy), key, remedy);
    if (secret.length < MIN_SECRET_BYTES) {
      throw keys.refuse(key, "it holds %d bytes: %s".formatted(secret.length, remedy));
    }
    return new SecretKeySpec(secret, "HmacSHA256");
  }

  private PrivateKey privateKey(String key) {
    String remedy = "name a file with an Ed25519 key, PKCS#8 in PEM, not encrypted";
    String pem = content(key, remedy);
    try {
      return factory().generatePrivate(new PKCS8EncodedKeySpec(decoded(body(pem), key, remedy)));
    } catch (GeneralSecurityException e) {
      throw keys.refuse(key, remedy); // omit the cause, which might quote the secret
    }
  }

  private PublicKey publicKey(String key) {
    String remedy = "give it an Ed25519 public key, X.509 in Base64 (the body of a PEM file)";
    try {
      return factory()
          .generatePublic(new X509EncodedKeySpec(decoded(body(keys.text(key)), key, remedy)));
    } catch (GeneralSecurityException e) {
      throw keys.refuse(key, remedy);
    }
  }

  private static KeyFactory factory() throws GeneralSecurityException {
    return KeyFactory.getInstance("Ed25519");
  }

  private String content(String key, String remedy) {
    try {
      return Utf8.decode(Files.readAllBytes(Path.of(keys.text(key))));
    } catch (IOException | InvalidPathException e) {
      String reason = e.getClass().getSimpleName();
      throw keys.refuse(key, "it cannot be read (%s): %s".formatted(reason, remedy));
    }
  }

  /** Removes the PEM header and footer, if there are any. */
  private static String body(String pem) {
    return pem.replaceAll("-----(BEGIN|END) [A-Z ]+-----", "");
  }

  private byte[] decoded(String base64, String key, String remedy) {
    try {
      return Base64.getDecoder().decode(base64.replaceAll("\\s", ""));
    } catch (IllegalArgumentException e) {
      throw keys.refuse(key, remedy);
    }
  }

  private List<String> names(String path) {
    if (!config.hasPath(path) || config.getValue(path).valueType() != ConfigValueType.OBJECT) {
      throw new SettingsException(path + " has no keys: add at least one, under its name");
    }
    return config.getObject(path).keySet().stream().sorted().toList();
  }

  private static String join(String path, String name) {
    return path + "." + ConfigUtil.joinPath(name);
  }
}
