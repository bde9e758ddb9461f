package dev.troupe.simulation.explain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DescriptionTest {

  record Item(String name, int count) {}

  record Order(Item item, Map<String, Long> prices, byte[] scan) {
    @Override
    public String toString() {
      throw new AssertionError("application code must not run");
    }
  }

  @Test
  void objectIsDescribedByItsFields() {
    var order = Description.of(new Order(new Item("tea", 2), Map.of("tea", 350L), new byte[9]));
    assertThat(order.text())
        .isEqualTo("Order(item=Item(name=\"tea\", count=2), prices=[\"tea\": 350], scan=9 bytes)");
    assertThat(order.values()).containsExactly("tea", "count=2", "prices=350");
  }

  @Test
  void hugeOrCyclicObjectBecomesOneShortLine() {
    List<Object> cyclic = new ArrayList<>(List.of("line\n".repeat(10_000)));
    cyclic.add(cyclic);
    assertThat(Description.of(cyclic).text()).hasLineCount(1).hasSizeLessThan(130);
  }

  @Test
  void collectionsAtTheDepthLimitShowNoJdkClassNames() {
    assertThat(Description.of(List.of(List.of(Map.of("tea", 1), List.of(List.of(2))))).text())
        .isEqualTo("[[[\"tea\": 1], [[...]]]]");
  }
}
