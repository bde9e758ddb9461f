package dev.troupe.simulation.pekko;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.simulation.kernel.CallerFrame;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import scala.concurrent.duration.FiniteDuration;

/** Counts the failures that do not end a run, because something restarts, retries or skips. */
@API(status = API.Status.INTERNAL)
public final class HandledFailures {
  private static final int MAX_CAUSE_LENGTH = 300;

  private final List<Class<? extends Throwable>> allowed;
  private final Map<Incarnation, Long> lastRestarts = new LinkedHashMap<>();
  private long count;
  private String latest = "";
  private @Nullable Throwable latestCause;
  private @Nullable Throwable firstAssertion;

  HandledFailures(List<Class<? extends Throwable>> allowed) {
    this.allowed = allowed;
  }

  /** Called by supervisors, streams, projections and Troupe's retries; see {@code RetrySites}. */
  public static void handled(@Nullable Throwable failure, String what) {
    Incarnation node = Incarnation.running();
    if (node != null && failure != null) {
      node.node().sharedState().handledFailures().add(what + " on " + node.name(), failure);
    }
  }

  /** Called when a supervisor or a stream has chosen the delay before its restart. */
  public static void backsOff(FiniteDuration delay) {
    backsOff(Duration.ofNanos(delay.toNanos()));
  }

  /** Called when a saga, job, outbox or view has chosen the delay before its retry. */
  public static void backsOff(Duration delay) {
    Incarnation node = Incarnation.running();
    if (node != null) {
      long due = node.loop().nanos() + node.toLoopNanos(delay.toNanos());
      var restarts = node.node().sharedState().handledFailures().lastRestarts;
      restarts.keySet().removeIf(it -> !it.alive());
      restarts.merge(node, due, Math::max);
    }
  }

  /**
   * Returns the simulated time by which every restart or retry that is pending now has happened.
   */
  public Duration lastRestart() {
    lastRestarts.keySet().removeIf(it -> !it.alive());
    return Duration.ofNanos(lastRestarts.values().stream().reduce(0L, Math::max));
  }

  /** The first report of an exception is the most specific, such as that of its SQL statement. */
  @SuppressWarnings("ReferenceEquality")
  public void add(String what, Throwable failure) {
    List<Throwable> causes =
        Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(10).toList();
    if (causes.stream().anyMatch(this::isAllowed)) {
      return;
    }
    if (firstAssertion == null) {
      firstAssertion = causes.stream().filter(Callbacks::isAssertion).findFirst().orElse(null);
    }
    if (causes.stream().anyMatch(it -> it == latestCause)) {
      count++;
    } else {
      Throwable root = causes.getLast();
      String cause = failure + (root == failure ? "" : ", caused by " + root);
      add(
          "%s: %s%s"
              .formatted(
                  what,
                  cause
                      .substring(0, Math.min(cause.length(), MAX_CAUSE_LENGTH))
                      .replaceAll("\\s+", " "),
                  CallerFrame.find(root.getStackTrace()).map(", at "::concat).orElse("")));
      latestCause = failure;
    }
  }

  private void add(String description) {
    count++;
    latest = description;
  }

  private boolean isAllowed(Throwable cause) {
    return allowed.stream().anyMatch(it -> it.isInstance(cause));
  }

  /** Returns the first failed assertion that a retry or a restart has hidden. */
  public Optional<Throwable> firstAssertion() {
    return Optional.ofNullable(firstAssertion);
  }

  public long count() {
    return count;
  }

  /** Describes the latest failure, if there have been more than this many. */
  public Optional<String> latestAfter(long known) {
    return count > known ? Optional.of(latest) : Optional.empty();
  }
}
