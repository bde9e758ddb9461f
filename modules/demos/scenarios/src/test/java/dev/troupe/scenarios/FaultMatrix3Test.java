package dev.troupe.scenarios;

import org.junit.jupiter.api.Tag;

@Tag("slow")
@Tag("sweep")
class FaultMatrix3Test extends FaultMatrix {

  FaultMatrix3Test() {
    super(3);
  }
}
