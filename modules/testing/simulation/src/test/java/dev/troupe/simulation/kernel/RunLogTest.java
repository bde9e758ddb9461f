package dev.troupe.simulation.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import dev.troupe.core.trace.TraceEvent;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunLogTest {
  private final RunLog log =
      new RunLog(new Loop(new Seeds(1).stream("schedule"), new RunTrace()), name -> {});

  @Test
  void whatWasReadDoesNotChange() {
    TraceEvent first = log.event(1, "node-1", "first");
    String line = log.line("node-1", "INFO", "first");
    List<TraceEvent> events = log.events();
    List<String> lines = log.lines();

    TraceEvent second = log.event(2, "node-1", "second");
    log.line("node-1", "INFO", "second");

    assertThat(events).containsExactly(first);
    assertThat(lines).containsExactly(line);
    assertThat(log.events()).containsExactly(first, second);
    assertThatThrownBy(() -> events.get(1)).isInstanceOf(IndexOutOfBoundsException.class);
    assertThatThrownBy(() -> events.set(0, second))
        .isInstanceOf(UnsupportedOperationException.class);
  }

  /** The condition of {@code runUntil} may read the log after every step. */
  @Test
  void readingALongLogDoesNotCopyIt() {
    int length = 10_000;
    for (int i = 0; i < length; i++) {
      log.event(i, "node-1", "tick");
      log.line("node-1", "INFO", "tick");
    }
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    assertThat(log.events()).hasSize(length);

    long before = threads.getCurrentThreadAllocatedBytes();
    int entries = log.events().size() + log.lines().size();
    long allocated = threads.getCurrentThreadAllocatedBytes() - before;

    assertThat(entries).isEqualTo(2 * length);
    assertThat(allocated).isLessThan(length);
  }
}
