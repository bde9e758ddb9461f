package dev.troupe.demos;

import dev.troupe.management.api.BadRequest;

/** Validates client names, which appear in URLs. */
public final class ClientName {

  private static final String KNOWN = "[A-Za-z0-9._-]{1,64}";

  private ClientName() {}

  /**
   * @throws BadRequest if the name is invalid
   */
  public static void check(String client) {
    if (client == null || !client.matches(KNOWN)) {
      throw new BadRequest(
          "client: use 1 to 64 letters, digits, '-', '_' or '.', not '%s'".formatted(client));
    }
  }

  /**
   * Validates the name in a request that creates something. {@code .} and {@code ..} are rejected
   * too, because the result could not be addressed over HTTP.
   *
   * @throws BadRequest if the name is invalid
   */
  public static void checkNew(String client) {
    check(client);
    if (client.equals(".") || client.equals("..")) {
      throw new BadRequest(
          "client: '%s' cannot be a name, because most clients treat it as a relative path segment: add a letter"
              .formatted(client));
    }
  }
}
