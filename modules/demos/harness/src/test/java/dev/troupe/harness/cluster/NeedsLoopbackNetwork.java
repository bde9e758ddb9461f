package dev.troupe.harness.cluster;

import java.io.IOException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.condition.EnabledIf;

/** Skips a test unless every address of 127.0.0.0/8 can be bound, as on Linux. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@EnabledIf(
    value = "dev.troupe.harness.cluster.NeedsLoopbackNetwork$Probe#canBind",
    disabledReason = "this test needs all addresses of 127.0.0.0/8, and macOS has only 127.0.0.1")
public @interface NeedsLoopbackNetwork {

  /** Tries an address that the manual never asks a user to add. */
  final class Probe {

    private Probe() {}

    static boolean canBind() throws IOException {
      try {
        new ServerSocket(0, 1, InetAddress.getByAddress(new byte[] {127, 91, 17, 1})).close();
        return true;
      } catch (BindException missing) {
        return false;
      }
    }
  }
}
