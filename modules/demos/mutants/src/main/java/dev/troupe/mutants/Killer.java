package dev.troupe.mutants;

import java.util.Optional;

/** The test or sweep that must catch a mutant. */
public sealed interface Killer {

  /**
   * A test class or one of its methods, such as {@code SomeTest#method in coordination}.
   *
   * @param testClass the simple name, which must be unique in the module
   * @param module the module that contains the test
   * @param seed the only seed that a simulation test runs; empty for its usual seeds
   */
  record OfTests(String testClass, Optional<String> method, String module, Optional<Long> seed)
      implements Killer {
    @Override
    public String toString() {
      return testClass
          + method.map(name -> "#" + name).orElse("")
          + " in "
          + module
          + seed.map(it -> " with seed " + it).orElse("");
    }
  }

  /**
   * A range of seeds of a scenario, run until the first one fails, such as {@code sweep
   * zombie-leader 1..300}.
   */
  record OfSweep(String script, long first, long last) implements Killer {
    @Override
    public String toString() {
      return "sweep " + script + " " + first + ".." + last;
    }
  }
}
