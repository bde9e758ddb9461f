package dev.troupe.scenarios;

import org.junit.jupiter.api.Tag;

@Tag("slow")
@Tag("sweep")
class FaultMatrix2Test extends FaultMatrix {

  FaultMatrix2Test() {
    super(2);
  }
}
