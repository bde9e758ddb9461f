package dev.troupe.simulation.kernel;

import dev.troupe.core.trace.TraceEvent;
import java.time.Duration;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/** The trace events, log lines and reached situations of one run. */
@API(status = API.Status.INTERNAL)
public final class RunLog {
  private final Loop loop;
  private final Consumer<String> onReached;
  private final List<TraceEvent> events = new ArrayList<>();
  private final List<String> lines = new ArrayList<>();
  private final Map<String, Long> reached = new TreeMap<>();

  public RunLog(Loop loop, Consumer<String> onReached) {
    this.loop = loop;
    this.onReached = onReached;
  }

  public TraceEvent event(long atMicros, String node, String what, Object... details) {
    reached(what);
    events.add(TraceEvent.of(atMicros, node, what, details));
    loop.note("event", what, Arrays.toString(details));
    return events.getLast();
  }

  public List<TraceEvent> events() {
    return soFar(events);
  }

  /** Records a line of a node's operator log, and returns it with time and node. */
  public String line(String node, String level, String text) {
    double seconds = Duration.ofNanos(loop.nanos()).toMillis() / 1e3;
    lines.add(String.format(Locale.ROOT, "%7.3f %s %-5s %s", seconds, node, level, text));
    return lines.getLast();
  }

  public List<String> lines() {
    return soFar(lines);
  }

  /** Returns the current entries of a list that only grows, without copying them. */
  private static <T> List<T> soFar(List<T> growing) {
    int size = growing.size();
    return Collections.unmodifiableList(
        new AbstractList<T>() {
          @Override
          public T get(int index) {
            return growing.get(Objects.checkIndex(index, size));
          }

          @Override
          public int size() {
            return size;
          }
        });
  }

  public void reached(String name) {
    reached.merge(name, 1L, Long::sum);
    onReached.accept(name);
  }

  /** Returns how often each situation has been reached. */
  public Map<String, Long> timesReached() {
    return Collections.unmodifiableMap(reached);
  }

  /** Records a fault in the trace and as reached, so that a test can require it. */
  public void fault(String kind, String what) {
    loop.note("fault", kind, what);
    reached(kind);
  }
}
