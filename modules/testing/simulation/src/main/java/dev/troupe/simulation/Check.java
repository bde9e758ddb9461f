package dev.troupe.simulation;

import dev.troupe.simulation.sweep.SweepProperties;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;

/**
 * Optional checks that fail a run as soon as it does something that would cause trouble later or
 * elsewhere. They are off by default. Turn them on with {@link SimulationBuilder#check}, or for all
 * simulations of a JVM with {@code -Dtroupe.simulation.checks=all}.
 */
public enum Check {
  /**
   * Every event, snapshot and durable state is read back through its serializer when it is written,
   * and must equal the original. Records, arrays, collections and classes without {@code equals}
   * are compared by their contents; transient fields and the order of sets and maps are ignored. A
   * snapshot that cannot be serialized fails the run too, since Pekko would only log that.
   */
  READ_BACK,
  /**
   * Every typed child or system actor that Troupe itself spawns is watched, or has a supervisor
   * that restarts or resumes it after a {@link RuntimeException}, without a restart limit.
   * Otherwise it could stop unnoticed.
   */
  CHILDREN_WATCHED,
  /**
   * Every message between nodes fits {@code pekko.remote.artery.advanced.maximum-frame-size} (by
   * default 256 KiB), or {@code maximum-large-frame-size} if its recipient is among the {@code
   * large-message-destinations}. Nodes that form a Pekko Cluster always check the messages that
   * they serialize.
   */
  FRAME_SIZE,
  /**
   * No timer or timeout is longer than a real Pekko scheduler accepts: 2<sup>31</sup> - 1 times
   * {@code pekko.scheduler.tick-duration}, by default 248 days.
   */
  TIMER_LIMIT,
  /**
   * No node exits on its own five times in a row, each time within 10 s of its start. Exits do not
   * count while a fault has filled, broken or damaged its disk.
   */
  RESTART_LOOP;

  static final String PROPERTY = SweepProperties.CHECKS;

  /** The checks that the system property turns on. */
  static Set<Check> defaults() {
    String value = System.getProperty(PROPERTY, "none");
    if (value.equals("all")) {
      return EnumSet.allOf(Check.class);
    }
    Set<Check> checks = EnumSet.noneOf(Check.class);
    if (!value.equals("none")) {
      for (String name : value.split(",")) {
        try {
          checks.add(valueOf(name.strip()));
        } catch (IllegalArgumentException unknown) {
          throw new IllegalArgumentException(
              "-D%s=%s: unknown check '%s'. Use all, none, or a comma-separated list of %s"
                  .formatted(PROPERTY, value, name, Arrays.toString(values())),
              unknown);
        }
      }
    }
    return checks;
  }
}
