package dev.troupe.core.access;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.Config;
import dev.troupe.core.Bytes;
import dev.troupe.core.settings.SettingsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apiguardian.api.API;

/**
 * The bearer tokens that a server accepts. It keeps only their SHA-256 digests, and no message
 * quotes a token. Immutable.
 */
@API(status = API.Status.INTERNAL)
public final class Tokens {

  /** Permits every request. */
  public static final Tokens NONE = new Tokens(List.of());

  /** The syntax of a token, for error messages. */
  public static final String SYNTAX =
      "a token has 16 or more letters, digits or -._~+/ and may end with =. Create one with: openssl rand -hex 32";

  /** The challenge without an error code. RFC 6750 requires at least one parameter. */
  public static final String CHALLENGE = "Bearer realm=\"troupe\"";

  private static final Pattern TOKEN = Pattern.compile("[\\w.~+/-]{16,}=*");
  private static final Pattern BEARER = Pattern.compile("(?i)Bearer +(\\S+) *");

  /**
   * Why a request is not served.
   *
   * @param status 401 or 403
   * @param challenge the value of the header {@code WWW-Authenticate}
   */
  public record Denial(int status, String challenge, String message) {}

  private record Grant(byte[] digest, AccessRole role) {}

  /** In ascending order of their roles. */
  private final List<Grant> grants;

  private Tokens(List<Grant> grants) {
    this.grants = grants;
  }

  /**
   * Reads the files that the settings {@code SECTION.ROLE-token-file} name. A setting may be empty.
   *
   * @param roles in ascending order
   * @throws SettingsException if a file is unreadable, has no token, or has a malformed one
   */
  public static Tokens from(Config config, String section, AccessRole... roles) {
    var grants = new ArrayList<Grant>();
    for (AccessRole role : roles) {
      String key = "%s.%s-token-file".formatted(section, role);
      String file = config.getString(key);
      if (!file.isEmpty()) {
        read(key, Path.of(file))
            .forEach(token -> grants.add(new Grant(Bytes.of(token).sha256(), role)));
      }
    }
    return new Tokens(List.copyOf(grants));
  }

  /**
   * Returns the tokens of a file, which has one per line. Blank lines and lines that start with
   * {@code #} are ignored.
   *
   * @param source the setting or option that names the file
   * @throws SettingsException if the file is unreadable, has no token, or has a malformed one
   */
  public static List<String> read(String source, Path file) {
    List<String> lines;
    try {
      byte[] bytes = Files.readAllBytes(file);
      // Windows tools write a byte order mark, which in UTF-16 starts with 0xFE or 0xFF.
      var charset = bytes.length > 0 && (bytes[0] & 0xff) >= 0xfe ? UTF_16 : UTF_8;
      lines = new String(bytes, charset).replace("\uFEFF", "").lines().toList();
    } catch (IOException e) {
      throw new SettingsException(
          "%s: %s cannot be read (%s): name a readable file with one token per line"
              .formatted(source, file, e.getClass().getSimpleName()));
    }
    var tokens = new ArrayList<String>();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).strip();
      if (isWellFormed(line)) {
        tokens.add(line);
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        throw new SettingsException(
            "%s: line %d of %s is not a token: %s".formatted(source, i + 1, file, SYNTAX));
      }
    }
    if (tokens.isEmpty()) {
      throw new SettingsException("%s: %s has no token: %s".formatted(source, file, SYNTAX));
    }
    return tokens;
  }

  /** Returns whether the text has the {@link #SYNTAX} of a token. */
  public static boolean isWellFormed(String token) {
    return TOKEN.matcher(token).matches();
  }

  /** Returns whether no token is configured, so that every request is permitted. */
  public boolean isEmpty() {
    return grants.isEmpty();
  }

  /**
   * Returns why a request is denied, or nothing if it is permitted.
   *
   * @param authorization the value of the request's header {@code Authorization}
   */
  public Optional<Denial> check(Optional<String> authorization, AccessRole required) {
    if (isEmpty() || required == AccessRole.NONE) {
      return Optional.empty();
    }
    var bearer = BEARER.matcher(authorization.orElse(""));
    if (!bearer.matches()) {
      return deny(
          401,
          CHALLENGE,
          "this request needs a token with the role %s: send the header Authorization: Bearer TOKEN"
              .formatted(required));
    }
    AccessRole role = roleOf(bearer.group(1));
    if (role == AccessRole.NONE) {
      return deny(
          401,
          "Bearer error=\"invalid_token\"",
          "this node does not know the token. It reads its token files when it starts");
    }
    if (role.compareTo(required) < 0) {
      return deny(
          403,
          "Bearer error=\"insufficient_scope\"",
          "this request needs the role %s, but the token has the role %s"
              .formatted(required, role));
    }
    return Optional.empty();
  }

  private static Optional<Denial> deny(int status, String challenge, String message) {
    return Optional.of(new Denial(status, challenge, message));
  }

  /** Compares with every digest in full, so that the time reveals nothing about a token. */
  private AccessRole roleOf(String token) {
    byte[] digest = Bytes.of(token).sha256();
    AccessRole role = AccessRole.NONE;
    for (Grant grant : grants) {
      if (MessageDigest.isEqual(digest, grant.digest())) {
        role = grant.role();
      }
    }
    return role;
  }
}
