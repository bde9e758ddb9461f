package dev.troupe.management.http;

import dev.troupe.core.access.AccessRole;
import dev.troupe.core.access.Tokens;
import dev.troupe.core.access.Tokens.Denial;
import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.RemoteAddress;

/**
 * The access check of every request, on a node's port and on Pekko Management.
 *
 * @param servesData false if no caller may read or change the application's data
 */
public record RouteAccess(Tokens tokens, Anonymous anonymous, boolean servesData) {

  /** What is permitted while no token file is set. Each includes the ones before it. */
  public enum Anonymous {
    /** Reading the cluster's state, which has none of the application's data. */
    STATUS,
    /** All reads, for callers on loopback. */
    LOCAL_READS,
    /** All requests, for callers on loopback. */
    LOCAL_CHANGES,
    ALL
  }

  private static final Pattern STATUS = Pattern.compile("/(|openapi\\.json|members|journal(/.*)?)");
  private static final Pattern LOOPBACK_HOST =
      Pattern.compile("(localhost|127(\\.\\d+){3}|\\[::1])(:\\d+)?");

  /** Returns why the request is denied, or nothing if it is permitted. */
  public Optional<Denial> check(HttpRequest request, String target, AccessRole required) {
    String host = header(request, "Host").orElse("");
    Optional<String> origin = header(request, "Origin"); // only browsers send it
    if (origin.isPresent() && !origin.get().replaceFirst("^https?://", "").equals(host)) {
      return forbid("cross-origin requests from %s are not allowed".formatted(origin.get()));
    }
    if (!servesData && required != AccessRole.NONE && !STATUS.matcher(target).matches()) {
      return forbid(
          "this node does not serve the application's data. Set troupe.management.application-data = on");
    }
    if (!tokens.isEmpty() || anonymous == Anonymous.ALL || required == AccessRole.NONE) {
      return tokens.check(header(request, "Authorization"), required);
    }
    boolean isLocal = anonymous != Anonymous.STATUS && isFromLoopback(request);
    // A web site can point its own name at loopback, and is then of the same origin.
    boolean namesLoopback = LOOPBACK_HOST.matcher(host).matches();
    if (required == AccessRole.READ) {
      return STATUS.matcher(target).matches() || isLocal && namesLoopback
          ? Optional.empty()
          : forbid(
              "the application's data needs a token. Set troupe.management.read-token-file, or bind Pekko Management to loopback and use that address");
    }
    return anonymous == Anonymous.LOCAL_CHANGES && isLocal && (origin.isEmpty() || namesLoopback)
        ? Optional.empty()
        : forbid(
            "operations are off on this node. Set troupe.management.admin-token-file, or bind Pekko Management to loopback with pekko.management.http.route-providers-read-only = off");
  }

  private static Optional<String> header(HttpRequest request, String name) {
    return request.getHeader(name).map(HttpHeader::value);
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
