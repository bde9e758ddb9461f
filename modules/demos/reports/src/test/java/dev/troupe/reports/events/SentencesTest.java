package dev.troupe.reports.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.trace.TraceEvent;
import org.junit.jupiter.api.Test;

class SentencesTest {

  private static String sentence(String what, Object... details) {
    return Sentences.of(TraceEvent.of(0, "n1", what, details));
  }

  @Test
  void detailsSelectTheSentence() {
    assertThat(sentence("link", "to", "n2", "rule", "drop"))
        .isEqualTo("Messages from n1 to n2 are dropped.");
    assertThat(sentence("node-exited", "cause", "$1 {code}"))
        .isEqualTo("n1 has exited: $1 {code}.");
  }

  @Test
  void nounAgreesWithItsCount() {
    assertThat(sentence("view-updated", "events", 1)).isEqualTo("n1 applies 1 event to a view.");
    assertThat(sentence("view-updated", "events", 7)).contains("7 events");
  }

  @Test
  void eventWithoutARowUsesItsLogLineWithoutTheAdvice() {
    assertThat(sentence("quorum-lost", "group", "jobs", "missing", "n2"))
        .isEqualTo("n1 logs: Group jobs has no quorum: waiting for n2.");
  }

  @Test
  void unknownEventIsQuoted() {
    assertThat(sentence("tea-made", "cups", 2))
        .isEqualTo("n1 reports the event tea-made (cups 2).");
  }
}
