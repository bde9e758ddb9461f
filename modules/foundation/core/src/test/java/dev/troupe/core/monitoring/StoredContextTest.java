package dev.troupe.core.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class StoredContextTest {
  private static final String PARENT = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

  private static String write(Map<String, String> headers) {
    return StoredContext.write(new TreeMap<>(headers)).orElseThrow();
  }

  @Test
  void traceAloneHasTheFormatOfVersion05() {
    var headers = Map.of("traceparent", PARENT, "tracestate", "a=b c");
    assertThat(write(Map.of("traceparent", PARENT))).isEqualTo(PARENT);
    assertThat(write(headers)).isEqualTo(PARENT + " a=b c");
    assertThat(StoredContext.read(PARENT + " a=b c")).isEqualTo(headers);
    assertThat(StoredContext.write(new TreeMap<>())).isEmpty();
  }

  @Test
  void otherHeadersFollowTheSpaceAtWhichVersion05EndsTheParent() {
    var headers = Map.of("traceparent", PARENT, "baggage", "a=1,b=2", "tenant", "acme & co");
    assertThat(write(headers)).startsWith(PARENT + " ");
    assertThat(StoredContext.read(write(headers))).isEqualTo(headers);
  }

  @Test
  void headerWithTooManyBytesOrALineBreakIsOmitted() {
    String stored = write(Map.of("a", "€".repeat(400), "b", "1\nd 2", "c", "3"));
    assertThat(StoredContext.read(stored)).isEqualTo(Map.of("c", "3"));
  }
}
