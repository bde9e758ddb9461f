package com.example.market;

import static java.time.Duration.ofSeconds;

import dev.troupe.simulation.UserCode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.Done;

/** The services that the market's callbacks call, and the ways in which those callbacks fail. */
final class Downstream {
  static final String ROOT_CAUSE = "the item is malformed";

  /** What a callback does with a poison item. A function without a stage can only throw. */
  enum Poison {
    EXCEPTION,
    CHECKED_EXCEPTION,
    ERROR,
    LINKAGE_ERROR,
    STACK_OVERFLOW,
    NULL,
    CANCELLED,
    HANGS
  }

  /** The callbacks that can get a poison item. */
  enum Site {
    JOB,
    PARTICIPANT,
    SERVICE,
    OUTBOX_MAP,
    OUTBOX_HANDLER,
    VIEW,
    LOCK,
    UPDATE,
    MERGE,
    GUARDED_CALL
  }

  private static final class ServiceException extends RuntimeException {
    ServiceException(String message) {
      super(message);
    }
  }

  private final Run run;
  private final Map<Site, Long> poisoned = new EnumMap<>(Site.class);
  private final Set<Site> sites = EnumSet.noneOf(Site.class);
  private final List<Runnable> hanging = new ArrayList<>();
  private Poison poison;
  private long firstCandidate;
  boolean isDown;

  Downstream(Run run) {
    this.run = run;
  }

  /** Makes the next new item at each of these callbacks fail there, until {@link #fixPoison}. */
  void poison(Poison kind, List<Site> where) {
    poison = kind;
    firstCandidate = run.traffic.nextId();
    sites.addAll(where);
  }

  void fixPoison() {
    sites.clear();
    hanging.forEach(Runnable::run);
  }

  Optional<Long> poisonedAt(Site site) {
    return Optional.ofNullable(poisoned.get(site));
  }

  boolean wasPoisoned(long id) {
    return poisoned.containsValue(id);
  }

  boolean hasCaused(long id, Throwable failure) {
    return wasPoisoned(id)
        || failure instanceof ServiceException
        || failure instanceof UserCode.InjectedFailure;
  }

  private boolean isPoison(Site site, long id) {
    return sites.contains(site)
        && id > firstCandidate
        && poisoned.computeIfAbsent(site, any -> id) == id;
  }

  /** Runs a function of the application. */
  <T> T compute(Instance node, Site site, long id, Supplier<T> function) {
    if (isPoison(site, id)) {
      return raise(failure());
    }
    return UserCode.of(node.node()).call(function);
  }

  /**
   * Calls a service, which applies the effect after the latency. Its client times out after 30 s.
   */
  CompletionStage<Done> call(Instance node, Site site, long id, Duration latency, Runnable effect) {
    var reply = new CompletableFuture<Done>();
    Runnable timeOut = () -> reply.completeExceptionally(new ServiceException("timed out"));
    if (isPoison(site, id)) {
      switch (poison) {
        case NULL -> {
          return null;
        }
        case CANCELLED -> reply.cancel(false);
        case HANGS -> hanging.add(() -> node.node().call("timeout", system -> timeOut.run()));
        default -> raise(failure());
      }
      return reply;
    }
    var request = UserCode.of(node.node()).callAsync(() -> node.after(latency));
    var timer =
        node.system()
            .scheduler()
            .scheduleOnce(ofSeconds(30), timeOut, node.system().executionContext());
    request.thenRun(
        () -> {
          timer.cancel();
          if (isDown) {
            reply.completeExceptionally(new ServiceException("connection refused"));
          } else {
            effect.run();
            reply.complete(Done.done());
          }
        });
    return reply;
  }

  private Throwable failure() {
    Throwable failure =
        switch (poison) {
          case CHECKED_EXCEPTION -> new IOException("poison");
          case ERROR -> new scala.NotImplementedError("poison");
          case LINKAGE_ERROR -> new NoClassDefFoundError("poison");
          case STACK_OVERFLOW -> new StackOverflowError("poison");
          default -> new IllegalStateException("poison");
        };
    return failure.initCause(new IllegalArgumentException(ROOT_CAUSE));
  }

  /** Throws without declaring it, as Scala and Kotlin do. */
  @SuppressWarnings("unchecked")
  private static <T, E extends Throwable> T raise(Throwable failure) throws E {
    throw (E) failure;
  }
}
