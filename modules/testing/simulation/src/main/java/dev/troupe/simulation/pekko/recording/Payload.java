package dev.troupe.simulation.pekko.recording;

import dev.troupe.core.Wire;
import java.util.List;
import org.apache.pekko.actor.AllDeadLetters;
import org.apache.pekko.actor.WrappedMessage;
import org.apache.pekko.actor.typed.internal.AdaptMessage;
import org.apache.pekko.actor.typed.internal.AdaptWithRegisteredMessageAdapter;
import org.apache.pekko.actor.typed.internal.TimerSchedulerImpl;
import org.apache.pekko.pattern.StatusReply;
import org.apiguardian.api.API;
import scala.util.Try;

/**
 * A message without Pekko's envelopes.
 *
 * @param value the message, or the key of a timer; can be {@code null}
 * @param isAdapted whether an adapter or {@code pipeToSelf} converts it for the receiver
 */
@API(status = API.Status.INTERNAL)
public record Payload(Object value, boolean isAdapted, boolean isTimer) {

  private static final String TROUPE = "dev.troupe.";
  private static final List<String> LIBRARIES =
      List.of("java.", "scala.", "org.apache.pekko.", "[", TROUPE);

  public static Payload of(Object message) {
    return unwrap(message, false);
  }

  private static Payload unwrap(Object message, boolean isAdapted) {
    return switch (message) {
      case AllDeadLetters undelivered -> new Payload(null, false, false);
      case AdaptMessage<?, ?> adapted -> unwrap(adapted.message(), true);
      case AdaptWithRegisteredMessageAdapter<?> adapted -> unwrap(adapted.msg(), true);
      case WrappedMessage wrapped -> unwrap(wrapped.message(), isAdapted);
      case Try<?> result ->
          unwrap(result.isSuccess() ? result.get() : result.failed().get(), isAdapted);
      case StatusReply<?> reply ->
          new Payload(reply.isSuccess() ? reply.getValue() : reply.getError(), true, false);
      case TimerSchedulerImpl.TimerMsg timer -> new Payload(timer.key(), false, true);
      case Wire wire -> new Payload(wire.content(), isAdapted, false);
      case null, default -> new Payload(message, isAdapted, false);
    };
  }

  /** Returns whether this is a string or number, which anybody can send. */
  public boolean isPlain() {
    return value instanceof String || value instanceof Number;
  }

  /**
   * Returns whether this is a message of the application, rather than of a library.
   *
   * @param testClass the name of the test's class. Troupe's own tests count their module as the
   *     application
   */
  public boolean isOfApplication(String testClass) {
    if (value == null) {
      return false;
    }
    String type = value.getClass().getName();
    return LIBRARIES.stream().noneMatch(type::startsWith)
        || type.startsWith(TROUPE)
            && testClass.startsWith(type.substring(0, type.indexOf('.', TROUPE.length()) + 1));
  }
}
