package dev.troupe.races;

import static dev.troupe.races.Races.expect;
import static dev.troupe.races.Races.explore;
import static dev.troupe.races.Races.inParallel;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class RacesTest {

  @Test
  void lostUpdateIsFound() {
    assertThatThrownBy(
            () ->
                explore(
                    () -> {
                      var count = new AtomicInteger();
                      Races.Action increment = () -> count.set(count.get() + 1);
                      return inParallel(increment, increment)
                          .then(() -> expect("count", count.get(), 2));
                    }))
        .hasMessageContaining("count: expected 2, but was 1");
  }

  @Test
  void failureOnTheSecondThreadFailsTheTest() {
    assertThatThrownBy(() -> explore(() -> inParallel(() -> {}, () -> expect("count", 1, 2))))
        .hasMessageContaining("count: expected 2, but was 1");
  }
}
