package dev.troupe.benchmarks.peers.breaker;

import com.typesafe.config.ConfigFactory;
import dev.failsafe.CircuitBreaker;
import dev.failsafe.Failsafe;
import dev.failsafe.FailsafeExecutor;
import dev.troupe.core.trace.Trace;
import dev.troupe.resilience.ResilienceSettings;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Measures an empty call through each library's closed circuit breaker, with a 100-call window. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(3)
public class BreakerBenchmark {

  private final Integer answer = 42;
  private final Supplier<Integer> call = () -> answer;

  private final dev.troupe.resilience.breaker.CircuitBreaker troupe =
      new dev.troupe.resilience.breaker.CircuitBreaker(
          "bank",
          ResilienceSettings.from(ConfigFactory.load(), "bank").circuitBreaker(),
          System::nanoTime,
          Trace.none());

  private final io.github.resilience4j.circuitbreaker.CircuitBreaker resilience4j =
      io.github.resilience4j.circuitbreaker.CircuitBreaker.ofDefaults("bank");

  private final FailsafeExecutor<Integer> failsafe =
      Failsafe.with(CircuitBreaker.<Integer>builder().withFailureThreshold(50, 100).build());

  /** The baseline without a breaker. */
  @Benchmark
  public Integer none() {
    return call.get();
  }

  @Benchmark
  public Integer troupe() {
    return troupe.executeSupplier(call);
  }

  @Benchmark
  public Integer resilience4j() {
    return resilience4j.executeSupplier(call);
  }

  @Benchmark
  public Integer failsafe() {
    return failsafe.get(call::get);
  }
}
