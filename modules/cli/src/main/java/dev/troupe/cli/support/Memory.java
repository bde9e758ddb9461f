package dev.troupe.cli.support;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;

/** Reports this JVM's memory limit and use, and how to raise the limit. */
public final class Memory {

  private Memory() {}

  /** The work needs more memory than the limit. The message says how to raise it. */
  public static final class TooLittleException extends RuntimeException {
    public TooLittleException(String message) {
      super(message);
    }
  }

  public static long maxBytes() {
    return Runtime.getRuntime().maxMemory();
  }

  /** Returns the size of the long-lived heap, of which little is garbage. */
  public static long held() {
    long held = 0;
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      // Only long-lived pools support a usage threshold.
      if (pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported()) {
        held += pool.getUsage().getUsed();
      }
    }
    return held;
  }

  /** Returns a message with the current limit and the command that raises it. */
  public static String remedy(long needed) {
    long gigabytes = Math.max(needed, 2 * maxBytes()) / (1L << 30) + 1;
    return "Troupe has %d MB of memory. Give it more: TROUPE_MEMORY=%dg %s ..."
        .formatted(maxBytes() >> 20, gigabytes, Installation.command());
  }
}
