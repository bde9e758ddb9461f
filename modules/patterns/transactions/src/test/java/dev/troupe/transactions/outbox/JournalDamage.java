package dev.troupe.transactions.outbox;

import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import java.io.IOException;
import java.time.Duration;

/** Damages the embedded journal of a running node. */
public final class JournalDamage {

  private static final String FOLDER = "journal";
  private static final String FIRST_SEGMENT = "00000000000000000000.log";

  /** Much less than the size of an event, so that the seed does not decide which are hit. */
  private static final int BYTES_PER_FLIP = 8;

  private JournalDamage() {}

  /** Runs until the node writes an event, and corrupts it before a query can read it. */
  public static void corruptNextEvent(Simulation sim, SimulatedNode node) throws IOException {
    long before = node.disk().usedBytes();
    sim.eventually(Duration.ofSeconds(5), "a write", () -> node.disk().usedBytes() > before);
    corruptStoredEvents(node);
  }

  /** Flips bits throughout the events that the node has stored so far. */
  static void corruptStoredEvents(SimulatedNode node) throws IOException {
    long flips = node.disk().folder(FOLDER).size(FIRST_SEGMENT) / BYTES_PER_FLIP;
    for (long flip = 0; flip < flips; flip++) {
      node.disk().rot(FOLDER, FIRST_SEGMENT);
    }
  }
}
