package com.example.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class UsageTest {

  private static List<Usage> withThreads(long... counts) {
    return LongStream.of(counts).mapToObj(it -> new Usage(50, it, 250, 90)).toList();
  }

  @Test
  void leakOfThreadsShowsFarBelowThePeakOfABurst() {
    assertThat(Usage.hasGrown(withThreads(60, 130, 60), withThreads(72, 73, 74))).isTrue();
  }

  @Test
  void waveOfCallsIsNoLeak() {
    assertThat(Usage.hasGrown(withThreads(60, 62, 60), withThreads(60, 130, 61))).isFalse();
  }

  @Test
  void leakInTheHeapShows() {
    assertThat(Usage.hasGrown(withThreads(60), List.of(new Usage(61, 60, 250, 90)))).isTrue();
  }

  @Test
  void higherPeakOfThreadsIsNotLevel() {
    assertThat(new Usage(50, 60, 301, 90).isLevelWith(new Usage(50, 60, 250, 90))).isFalse();
  }
}
