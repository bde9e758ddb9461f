package dev.troupe.simulation.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class TicketsTest {

  @Test
  void theExampleFindsItsBugAndReplaysIt() throws IOException {
    Throwable found = Examples.run(Tickets.class, "noTicketIsGivenTwice").orElseThrow();
    assertThat(found).hasMessageContaining("invariant 'no ticket is given twice' is broken");
    Examples.isToldByTheManual(found);
    String seed = found.getMessage().replaceAll("(?s).*-Dtroupe.seed=(\\d+) .*", "$1");
    System.setProperty("troupe.seed", seed);
    try {
      assertThat(Examples.run(Tickets.class, "noTicketIsGivenTwice").orElseThrow())
          .hasMessage(found.getMessage());
    } finally {
      System.clearProperty("troupe.seed");
    }
  }
}
