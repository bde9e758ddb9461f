package dev.troupe.core.trace;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * An event on one node.
 *
 * <p>Trace events serve operators, reports and scenarios. No protocol depends on them.
 *
 * @param atMicros the machine's wall-clock time, in microseconds since the epoch
 * @param node the stable id of the node
 * @param what the event's name in kebab case, for example {@code leader-elected}
 * @param details names and values (strings, longs, booleans), in the order given
 */
public record TraceEvent(long atMicros, String node, String what, Map<String, Object> details) {

  public TraceEvent {
    details = Collections.unmodifiableMap(new LinkedHashMap<>(details));
  }

  /** Creates an event from alternating names and values. */
  public static TraceEvent of(long atMicros, String node, String what, Object... details) {
    Map<String, Object> named = new LinkedHashMap<>();
    for (int i = 0; i + 1 < details.length; i += 2) {
      named.put(details[i].toString(), details[i + 1]);
    }
    return new TraceEvent(atMicros, node, what, named);
  }

  /** Returns the named detail as a string, or {@code ""} if it is absent. */
  public String text(String name) {
    Object value = details.get(name);
    return value == null ? "" : value.toString();
  }

  /** Returns the named detail as a number, or 0 if it is absent or not a number. */
  public long number(String name) {
    return details.get(name) instanceof Number n ? n.longValue() : 0;
  }
}
