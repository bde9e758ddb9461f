package dev.troupe.scenarios;

import org.junit.jupiter.api.Tag;

@Tag("slow")
@Tag("sweep")
class FaultMatrix5Test extends FaultMatrix {

  FaultMatrix5Test() {
    super(5);
  }
}
