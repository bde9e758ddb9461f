package dev.troupe.core.live;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Supplies the error bound of this machine's clock as reported by chrony or ntpd, for {@link
 * dev.troupe.core.clock.BoundedClock}. The daemon is queried in the background, at most every 16 s,
 * so {@link #get} never blocks. Thread-safe.
 *
 * <p>A daemon that is not synchronised to an external source, or that follows the local clock,
 * knows no bound. The fallback is used then, and a warning is logged.
 */
public final class TimeService implements Supplier<Duration> {

  private static final Logger LOG = LoggerFactory.getLogger(TimeService.class);
  private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(16);
  private static final long TIMEOUT_SECONDS = 5;

  /** The reference ids of chrony's {@code local} mode and of having no source. */
  private static final List<String> CHRONY_NO_SOURCE = List.of("7F7F0101", "00000000");

  /** An ntpd that is not synchronised, uses the local clock driver, or is in orphan mode. */
  private static final Pattern NTP_NO_SOURCE =
      Pattern.compile(
          "leap_alarm|\\bleap=11\\b|sync_local|\\bstratum=16\\b|\\brefid=(LOCAL\\(|LOCL|LOOP|INIT|127\\.0\\.0\\.1\\b|127\\.127\\.1\\.)");

  private final Duration otherwise;
  private final AtomicBoolean querying = new AtomicBoolean();
  private volatile Duration error;
  private volatile long queriedAt;
  private volatile boolean hasWarned;

  /**
   * Creates an instance. The first query starts with the first call of {@link #get}.
   *
   * @param otherwise the bound to use until the first query returns, and whenever no daemon reports
   *     one
   */
  public TimeService(Duration otherwise) {
    this.otherwise = otherwise;
    this.error = otherwise;
    this.queriedAt = System.nanoTime() - REFRESH_NANOS;
  }

  @Override
  public Duration get() {
    if (System.nanoTime() - queriedAt >= REFRESH_NANOS && querying.compareAndSet(false, true)) {
      CompletableFuture.runAsync(this::refresh);
    }
    return error;
  }

  private void refresh() {
    try {
      var reported = query();
      if (reported.isEmpty() && !hasWarned) {
        LOG.warn(
            "Neither chrony nor ntpd reports a clock that is synchronised to an external source. Assuming an error bound of {} ms, which may be too small. Check `chronyc tracking` or `ntpq -c rv`.",
            otherwise.toMillis());
      }
      hasWarned = reported.isEmpty();
      error = reported.orElse(otherwise);
    } finally {
      queriedAt = System.nanoTime();
      querying.set(false);
    }
  }

  private static Optional<Duration> query() {
    return output("chronyc", "-n", "-c", "tracking")
        .flatMap(TimeService::ofChrony)
        .or(() -> output("ntpq", "-c", "rv").flatMap(TimeService::ofNtp));
  }

  private static Optional<String> output(String... command) {
    try {
      var process = new ProcessBuilder(List.of(command)).redirectErrorStream(true).start();
      process.getOutputStream().close();
      if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
        return Optional.empty();
      }
      byte[] output = process.getInputStream().readAllBytes();
      return process.exitValue() == 0
          ? Optional.of(new String(output, StandardCharsets.UTF_8))
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty(); // The program is not installed.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  /** Fields 5, 11 and 12 are the offset, the root delay and the root dispersion, in seconds. */
  static Optional<Duration> ofChrony(String output) {
    String[] fields = output.strip().split(",");
    if (fields.length < 14
        || fields[13].startsWith("Not sync")
        || CHRONY_NO_SOURCE.contains(fields[0])) {
      return Optional.empty();
    }
    try {
      return bound(
          Double.parseDouble(fields[4]),
          Double.parseDouble(fields[10]),
          Double.parseDouble(fields[11]));
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }

  /** The values are named, and in milliseconds. */
  static Optional<Duration> ofNtp(String output) {
    return NTP_NO_SOURCE.matcher(output).find()
        ? Optional.empty()
        : bound(
            seconds(output, "offset"), seconds(output, "rootdelay"), seconds(output, "rootdisp"));
  }

  /** Returns NaN if the value is missing. */
  private static double seconds(String output, String name) {
    var found = Pattern.compile("\\b" + name + "=([-+]?\\d+(\\.\\d+)?)").matcher(output);
    return found.find() ? Double.parseDouble(found.group(1)) / 1e3 : Double.NaN;
  }

  /** The formula is from chrony's manual. No real source has an error of zero. */
  private static Optional<Duration> bound(double offset, double delay, double dispersion) {
    double seconds = Math.abs(offset) + dispersion + delay / 2;
    return seconds > 0 ? Optional.of(Duration.ofNanos((long) (seconds * 1e9))) : Optional.empty();
  }
}
