package dev.troupe.scenarios.sweep;

import dev.troupe.scenarios.Scripts;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Runs seeds in a JVM of their own, for mutated classes. Reads them from standard input, one per
 * line, and writes the outcome of each as one line of JSON.
 */
public final class SweepWorker {

  private SweepWorker() {}

  /**
   * @param args the script's file
   */
  public static void main(String[] args) {
    var outcomes = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    System.setOut(System.err); // standard output carries only outcomes
    try (var seeds = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
      var sweep = new SeedSweep(Scripts.named(args[0], Path.of(".")), true);
      seeds.lines().map(seed -> sweep.run(Long.parseLong(seed))).forEach(outcomes::print);
    } catch (Throwable e) { // otherwise the parent could wait for this seed indefinitely
      e.printStackTrace();
      Runtime.getRuntime().halt(1);
    }
    System.exit(0);
  }
}
