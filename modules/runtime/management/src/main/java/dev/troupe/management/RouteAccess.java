package dev.troupe.management;

import com.typesafe.config.Config;
import dev.troupe.core.access.AccessRole;
import dev.troupe.core.access.Tokens;
import dev.troupe.core.access.Tokens.Denial;
import dev.troupe.core.settings.Keys;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.management.PekkoManagementSettings;

/**
 * Decides who may use the routes. Without token files, anybody may read, and operations are off
 * unless the server is bound to loopback and is not read-only.
 *
 * @param loopback whether Pekko Management is configured to bind a loopback address
 * @param readOnly Pekko Management's {@code route-providers-read-only}
 */
record RouteAccess(Tokens tokens, boolean loopback, boolean readOnly) {

  static RouteAccess from(Config config, boolean readOnly) {
    var tokens =
        Tokens.from(
            new Keys(config).config(), "troupe.management", AccessRole.READ, AccessRole.ADMIN);
    String host = new PekkoManagementSettings(config).getHttpEffectiveBindHostname();
    return new RouteAccess(tokens, isLoopback(host), readOnly);
  }

  private static boolean isLoopback(String host) {
    try {
      return InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException e) {
      return false;
    }
  }

  /** Returns why the request is denied, or nothing if it is permitted. */
  Optional<Denial> check(HttpRequest request, AccessRole required) {
    if (request.getHeader("Origin").isPresent()) {
      return forbid("requests from web pages are not allowed");
    }
    if (!tokens.isEmpty() || required != AccessRole.ADMIN) {
      return tokens.check(request.getHeader("Authorization").map(HttpHeader::value), required);
    }
    if (loopback && !readOnly && isFromLoopback(request)) {
      return Optional.empty();
    }
    return forbid(
        "operations are off on this node. Set troupe.management.admin-token-file, or bind Pekko Management to loopback with pekko.management.http.route-providers-read-only = off");
  }

  /**
   * An application may serve these routes from its own server, whatever the settings say. Pekko
   * Management 1.1 reports the caller in a synthetic header, and later versions in an attribute.
   */
  @SuppressWarnings("deprecation")
  private static boolean isFromLoopback(HttpRequest request) {
    return request
        .getAttribute(AttributeKeys.remoteAddress)
        .or(
            () ->
                request
                    .getHeader(org.apache.pekko.http.javadsl.model.headers.RemoteAddress.class)
                    .map(it -> it.address()))
        .flatMap(RemoteAddress::getAddress)
        .filter(InetAddress::isLoopbackAddress)
        .isPresent();
  }

  private static Optional<Denial> forbid(String message) {
    return Optional.of(new Denial(403, Tokens.CHALLENGE, message));
  }
}
