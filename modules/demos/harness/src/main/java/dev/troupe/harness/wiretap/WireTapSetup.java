package dev.troupe.harness.wiretap;

import dev.troupe.core.node.NodeId;
import dev.troupe.core.trace.Trace;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.setup.Setup;

/** The trace and the message counter that the {@link WireTap}s of one actor system share. */
public final class WireTapSetup extends Setup {

  private final NodeId node;
  private final Trace trace;
  private final AtomicLong numbers;

  /**
   * @param trace must be thread-safe
   * @param firstNumber larger than any number of the node's earlier incarnations; the time in
   *     microseconds suffices, because no node sustains a million messages per second
   */
  public WireTapSetup(NodeId node, Trace trace, long firstNumber) {
    this.node = node;
    this.trace = trace;
    this.numbers = new AtomicLong(firstNumber);
  }

  NodeId node() {
    return node;
  }

  Trace trace() {
    return trace;
  }

  long nextNumber() {
    return numbers.getAndIncrement();
  }
}
