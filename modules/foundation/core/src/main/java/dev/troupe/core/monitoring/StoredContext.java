package dev.troupe.core.monitoring;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * The headers of a trace context, as the text that is stored with a saga or job.
 *
 * <p>The first line is {@code TRACEPARENT TRACESTATE}, and each further one {@code NAME VALUE}.
 * Version 0.5 takes all after the first space for the state, and ignores an invalid state.
 */
@API(status = API.Status.INTERNAL)
public final class StoredContext {
  private static final String PARENT = "traceparent";
  private static final String STATE = "tracestate";

  // State and baggage come from the client's headers, and would be stored with every saga.
  private static final int MAX_STATE_LENGTH = 128;
  private static final int MAX_BYTES = 1024;

  private StoredContext() {}

  /** Omits each header that does not fit. */
  static Optional<String> write(SortedMap<String, String> headers) {
    String state = headers.getOrDefault(STATE, "");
    String text =
        headers.getOrDefault(PARENT, "") + " " + (state.length() > MAX_STATE_LENGTH ? "" : state);
    for (var header : headers.entrySet()) {
      boolean isWritten = header.getKey().equals(PARENT) || header.getKey().equals(STATE);
      String line = header.getKey() + " " + header.getValue();
      String longer = text + "\n" + line;
      if (!isWritten && line.lines().count() == 1 && fits(longer)) {
        text = longer;
      }
    }
    return Optional.of(text.stripTrailing()).filter(it -> !it.isEmpty());
  }

  private static boolean fits(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length <= MAX_BYTES;
  }

  static SortedMap<String, String> read(String stored) {
    var headers = new TreeMap<String, String>();
    String[] trace = withoutBaggage(stored).split(" ", 2);
    headers.put(PARENT, trace[0]);
    headers.put(STATE, rest(trace));
    stored.lines().skip(1).map(it -> it.split(" ", 2)).forEach(it -> headers.put(it[0], rest(it)));
    headers.values().removeIf(String::isEmpty);
    return headers;
  }

  private static String rest(String[] line) {
    return line.length > 1 ? line[1] : "";
  }

  /** Returns only the part that identifies the trace. */
  public static String withoutBaggage(String stored) {
    return stored.lines().findFirst().orElse("").stripTrailing();
  }
}
