package dev.troupe.scenarios;

import org.junit.jupiter.api.Tag;

@Tag("slow")
@Tag("sweep")
class FaultMatrix4Test extends FaultMatrix {

  FaultMatrix4Test() {
    super(4);
  }
}
