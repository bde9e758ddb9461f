package dev.troupe.scenarios.application;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import dev.troupe.core.trace.Trace;
import dev.troupe.harness.world.FailureText;
import dev.troupe.simulation.pekko.FailureHooks;
import dev.troupe.simulation.pekko.StorageFailures;
import dev.troupe.simulation.pekko.StorageStops;
import dev.troupe.workload.Defects;
import dev.troupe.workload.Definition;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.DeathPactException;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.helpers.MessageFormatter;

/**
 * Detects failures of the user's code on a real JVM. The simulation stops at such a failure, but a
 * real Pekko system goes on, so this turns it into a trace event. A failure of serialization stops
 * no actor, and is only logged, so this is also a Logback filter.
 *
 * <p>It reports a value that cannot be serialized, and an exception that stops one of the user's
 * actors or its recovery. An outage of the journal does not count if the actor's parent watches it,
 * because that parent can start it again. If the parent stops too, the same rule applies to it.
 */
final class ActorFailures extends TurboFilter {
  static final String EVENT = "application-failed";

  private static final String PEKKO = "org.apache.pekko.";
  private static final List<String> CODECS =
      List.of(PEKKO + "remote.artery.Encoder", PEKKO + "remote.artery.Deserializer");
  private static final String REMEDY =
      "Each event, state and remote message needs a serializer: with troupe.conf, implement dev.troupe.core.Wire";

  /** Matches the guardian, sharded entities and singletons, and their descendants. */
  private static final Pattern USERS_ACTOR =
      Pattern.compile(
          "/(user(/.+)?|system/(sharding/[^/]+(?<!Coordinator)/[^/]+|singletonManager[^/]+)/.+)");

  private final Definition<?> workload;
  private final Trace trace;
  private final StorageStops stops = new StorageStops();

  private ActorFailures(Definition<?> workload, Trace trace) {
    this.workload = workload;
    this.trace = trace;
  }

  static void report(Definition<?> workload, ActorSystem system, Trace trace) {
    var filter = new ActorFailures(workload, trace);
    FailureHooks.listen(system, trace, filter::failed);
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext logback) {
      filter.start();
      logback.addTurboFilter(filter);
    }
  }

  @Override
  public FilterReply decide(
      @Nullable Marker marker,
      Logger logger,
      Level level,
      @Nullable String format,
      Object @Nullable [] values,
      @Nullable Throwable thrown) {
    if (CODECS.contains(logger.getName()) && level.isGreaterOrEqual(Level.WARN)) {
      // Artery logs a message that it cannot read without the exception.
      String text = format == null ? "" : MessageFormatter.basicArrayFormat(format, values);
      if (text.matches("(?s)Failed to (de)?serialize.*")) {
        trace.emit(EVENT, "error", text.lines().findFirst().orElseThrow() + " " + REMEDY);
      }
      return FilterReply.ACCEPT;
    }
    if (thrown != null
        && level.isGreaterOrEqual(Level.WARN)
        && !workload.allows(thrown)
        && FailureText.causes(thrown).anyMatch(ActorFailures::isOfSerialization)) {
      trace.emit(
          EVENT,
          "error",
          "serialization failed: %s. %s".formatted(Defects.describe(thrown), REMEDY));
    }
    return FilterReply.NEUTRAL;
  }

  private void failed(ActorRef actor, Throwable thrown) {
    if (!workload.allows(thrown)) {
      describe(actor, thrown).ifPresent(it -> trace.emit(EVENT, "error", it));
    }
  }

  private Optional<String> describe(ActorRef actor, Throwable thrown) {
    // A parent that watches a child without handling its termination has chosen to stop with it.
    if (thrown instanceof DeathPactException pact
        && pact.getRef().path().parent().equals(actor.path())) {
      return ofStorage(actor, stops.causeOf(actor, pact));
    }
    if (StorageFailures.isOutage(thrown)) {
      return isUsers(actor) ? ofStorage(actor, thrown) : Optional.empty();
    }
    return FailureText.causes(thrown)
        .filter(Defects::hasUsersFrame)
        .findFirst()
        .or(() -> Optional.of(thrown).filter(it -> isUsers(actor)))
        .map(it -> "an actor failed: " + Defects.describe(it));
  }

  private Optional<String> ofStorage(ActorRef actor, Throwable cause) {
    return StorageFailures.isOutage(cause) && !stops.canBeStartedAgain(actor, cause)
        ? Optional.of(
            "%s has stopped, and nothing starts it again: %s. %s"
                .formatted(actor.path(), Defects.describe(cause), FailureText.BACKOFF))
        : Optional.empty();
  }

  private static boolean isOfSerialization(Throwable thrown) {
    return Stream.concat(
            Stream.of(thrown.getClass().getName()),
            Stream.of(thrown.getStackTrace()).map(StackTraceElement::getClassName))
        .anyMatch(it -> it.startsWith(PEKKO + "serialization."));
  }

  private static boolean isUsers(ActorRef actor) {
    return USERS_ACTOR.matcher(actor.path().toStringWithoutAddress()).matches();
  }
}
