package dev.troupe.scenarios;

import org.junit.jupiter.api.Tag;

@Tag("slow")
@Tag("sweep")
class FaultMatrix1Test extends FaultMatrix {

  FaultMatrix1Test() {
    super(1);
  }
}
