package dev.troupe.benchmarks.simulation;

/** Measures the live heap. */
public final class Heap {

  private Heap() {}

  /** Returns the heap use after a full collection. */
  public static long usedBytes() {
    System.gc();
    System.gc(); // collects what the first run's reference processing freed
    Runtime runtime = Runtime.getRuntime();
    return runtime.totalMemory() - runtime.freeMemory();
  }
}
