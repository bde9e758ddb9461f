package dev.troupe.simulation.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class TicketsTest {

  @Test
  void theExampleFindsItsBugAndReplaysIt() throws IOException {
    Throwable found = Examples.run(Tickets.class, "noTicketIsGivenTwice").orElseThrow();
    assertThat(found).hasMessageContaining("invariant 'no ticket is given twice' is broken");
    Examples.isPrintedIn("README.md", found);
    String flags = found.getMessage().replaceAll("(?s).*(-Dtroupe.seed=.*) -Dsurefire.*", "$1");
    Map<String, String> properties = new TreeMap<>();
    for (String flag : flags.replace(Examples.CHECKS, "").split(" ")) {
      properties.put(flag.substring(2, flag.indexOf('=')), flag.substring(flag.indexOf('=') + 1));
    }
    properties.forEach(System::setProperty);
    try {
      assertThat(Examples.run(Tickets.class, "noTicketIsGivenTwice").orElseThrow())
          .hasMessage(found.getMessage().replaceFirst("Faults \\(.*\\)", "Faults of this replay"));
    } finally {
      properties.keySet().forEach(System::clearProperty);
    }
  }
}
