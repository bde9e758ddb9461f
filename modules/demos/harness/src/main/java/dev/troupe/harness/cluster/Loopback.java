package dev.troupe.harness.cluster;

import dev.troupe.harness.world.WorldException;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.random.RandomGenerator;

/**
 * A private network 127.x.y.0/24 for one run. A socket on address .1 marks it as taken, and is
 * released by the operating system however the launcher exits. Nodes get .11, .12 and so on.
 */
public final class Loopback implements AutoCloseable {

  private static final int LOCK_PORT = 25_519;
  private static final int FIRST_NODE = 11;
  private static final int ATTEMPTS = 100;

  /** A fixed network, for systems on which loopback addresses must be added by hand. */
  private static final String FIXED = "127.77.77.";

  /** Binds an address. Replaceable, so that tests can imitate other operating systems. */
  interface Binder {
    ServerSocket bind(InetSocketAddress address) throws IOException;
  }

  private final String prefix;
  private final ServerSocket lock;

  private Loopback(String prefix, ServerSocket lock) {
    this.prefix = prefix;
    this.lock = lock;
  }

  public static Loopback claim(RandomGenerator random) {
    return claim(random, address -> bound(address));
  }

  static Loopback claim(RandomGenerator random, Binder binder) {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      // Avoid 127.0.y, which host names and resolvers use.
      String prefix = "127." + (1 + random.nextInt(254)) + "." + random.nextInt(256) + ".";
      try {
        return new Loopback(prefix, binder.bind(new InetSocketAddress(prefix + 1, LOCK_PORT)));
      } catch (IOException e) {
        if (isMissing(prefix + 1, binder)) {
          return fixed(binder);
        }
        // Taken by another run: try another network.
      }
    }
    throw new WorldException(
        "No free network was found in "
            + ATTEMPTS
            + " random attempts in 127.0.0.0/8 (port "
            + LOCK_PORT
            + " on its address .1). Is a program listening on that port on all addresses?");
  }

  private static Loopback fixed(Binder binder) {
    try {
      return new Loopback(FIXED, binder.bind(new InetSocketAddress(FIXED + 1, LOCK_PORT)));
    } catch (IOException e) {
      if (isMissing(FIXED + 1, binder)) {
        throw new WorldException(missing(FIXED), e);
      }
      throw new WorldException(
          "Another cluster runs on "
              + FIXED
              + "0/24, the only loopback network that this system offers: stop that cluster first ("
              + e.getMessage()
              + ")",
          e);
    }
  }

  /** Returns the instructions for systems that have only 127.0.0.1, such as macOS. */
  static String missing(String prefix) {
    return "This system has no loopback address "
        + prefix
        + "1: every node needs one of its own, and only Linux has them all by default. On macOS: "
        + "for i in 1 11 12 13 14 15 16 17; do sudo ifconfig lo0 alias "
        + prefix
        + "$i up; done";
  }

  String network() {
    return prefix + "0/24";
  }

  /** The address of the node with this number, from 0. */
  public InetAddress node(int number) {
    try {
      return InetAddress.getByName(prefix + (FIRST_NODE + number));
    } catch (IOException e) {
      throw new IllegalStateException("A literal address needs no resolver", e);
    }
  }

  /**
   * Fails if a node could not bind the port, for example because a program listens on all
   * addresses.
   */
  public void requireFree(InetAddress address, int port, String what) {
    try {
      bound(new InetSocketAddress(address, port)).close();
    } catch (IOException e) {
      if (isMissing(address.getHostAddress(), Loopback::bound)) {
        throw new WorldException(missing(prefix), e);
      }
      throw new WorldException(
          ("Port %d on %s is in use, but %s needs it (%s). Stop the program that listens there, or"
                  + " choose another port.")
              .formatted(port, address.getHostAddress(), what, e.getMessage()),
          e);
    }
  }

  @Override
  public void close() {
    try {
      lock.close();
    } catch (IOException e) {
      // The system frees it at the latest when this process ends.
    }
  }

  private static ServerSocket bound(InetSocketAddress address) throws IOException {
    ServerSocket socket = new ServerSocket();
    try {
      socket.bind(address, 1);
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /** Tries any free port, because only a localized message says why a bind has failed. */
  private static boolean isMissing(String host, Binder binder) {
    try {
      binder.bind(new InetSocketAddress(host, 0)).close();
      return false;
    } catch (IOException e) {
      return e instanceof BindException;
    }
  }
}
