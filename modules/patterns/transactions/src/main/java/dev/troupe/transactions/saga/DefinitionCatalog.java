package dev.troupe.transactions.saga;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.troupe.core.Wire;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.calendar.LateRetries;
import dev.troupe.core.retention.PersistentActor;
import dev.troupe.transactions.placement.Partitions;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apiguardian.api.API;

/**
 * Records the steps of each version of one definition, when its first saga is about to start. The
 * first record of a version is final. Until then, the nodes that would start the version only offer
 * its steps, for a node that starts sagas without having their code.
 */
@API(status = API.Status.INTERNAL)
public final class DefinitionCatalog {

  /**
   * Asks for the records of these versions. Unless the request is {@link #tentative}, its sender is
   * about to start a saga of the first version, or runs release 0.6.0 or earlier.
   *
   * @param proposal is recorded first, unless its version has a record. Without one, the latest
   *     offer for the first version is recorded
   */
  public record Consult(List<Integer> versions, Optional<Outline> proposal, ActorRef<Found> replyTo)
      implements Wire {

    /** No definition has this version. Unlike a new field, it is harmless to earlier releases. */
    private static final int TENTATIVE = 0;

    /** Returns a request that records no version. A catalog of 0.6.0 records the offer at once. */
    public static Consult tentative(
        List<Integer> versions, Optional<Outline> offer, ActorRef<Found> replyTo) {
      return new Consult(
          Stream.concat(versions.stream(), Stream.of(TENTATIVE)).toList(), offer, replyTo);
    }
  }

  /**
   * The records of those versions that have one.
   *
   * @param isInUse always true. A node of version 0.5 ignores the records otherwise
   * @param longKeysSince when the definition reached feature level 5; see {@link LateRetries}
   */
  public record Found(boolean isInUse, List<Outline> recorded, Optional<Instant> longKeysSince)
      implements Wire {
    public Found {
      longKeysSince = Objects.requireNonNullElse(longKeysSince, Optional.empty());
    }

    public Optional<Outline> version(int number) {
      return recorded.stream().filter(it -> it.version() == number).findFirst();
    }
  }

  record Forwarded(Consult query) implements Partitions.ForCatalog {}

  /** The persisted event. To add only the date, it repeats an outline. */
  record VersionRecorded(
      Outline outline, @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Instant> longKeysSince)
      implements Wire {
    VersionRecorded {
      longKeysSince = Objects.requireNonNullElse(longKeysSince, Optional.empty());
    }
  }

  private record State(NavigableMap<Integer, Outline> outlines, Optional<Instant> longKeysSince) {
    State with(VersionRecorded event) {
      var all = new TreeMap<>(outlines);
      all.put(event.outline().version(), event.outline());
      return new State(all, longKeysSince.or(event::longKeysSince));
    }

    Found find(List<Integer> versions) {
      var found = versions.stream().filter(outlines::containsKey).map(outlines::get).toList();
      return new Found(true, found, longKeysSince);
    }
  }

  private DefinitionCatalog() {}

  static Behavior<Partitions.ForCatalog> create(SagaHost host) {
    return Actors.withTimers((context, timers) -> new Actor(host, context, timers));
  }

  private static final class Actor
      extends PersistentActor<Partitions.ForCatalog, VersionRecorded, State> {
    private static final Duration LEVEL_POLL = Duration.ofSeconds(10);

    private final SagaHost host;
    private final ActorSystem<?> system;
    private final TimerScheduler<Partitions.ForCatalog> timers;

    /** Not persisted: a node repeats its offer until the version is recorded. */
    private final NavigableMap<Integer, Outline> offers = new TreeMap<>();

    Actor(
        SagaHost host,
        ActorContext<Partitions.ForCatalog> context,
        TimerScheduler<Partitions.ForCatalog> timers) {
      super(PersistenceId.of("saga-versions", host.id().name()), context, NO_SNAPSHOTS);
      this.host = host;
      this.system = context.getSystem();
      this.timers = timers;
    }

    @Override
    public State emptyState() {
      return new State(new TreeMap<>(), Optional.empty());
    }

    @Override
    protected EventHandler<State, VersionRecorded> applyEvent() {
      return State::with;
    }

    @Override
    public CommandHandler<Partitions.ForCatalog, VersionRecorded, State> commandHandler() {
      return (state, message) -> consult(state, ((Forwarded) message).query());
    }

    private Effect<VersionRecorded, State> consult(State state, Consult query) {
      Optional<Instant> date = state.longKeysSince().isEmpty() ? dateOrPoll() : Optional.empty();
      boolean isTentative = query.versions().contains(Consult.TENTATIVE);
      if (isTentative) {
        query.proposal().ifPresent(it -> offers.put(it.version(), it));
      }

      var event =
          query
              .proposal()
              .or(() -> query.versions().stream().findFirst().map(offers::get))
              .filter(any -> !isTentative)
              .filter(it -> !state.outlines().containsKey(it.version()))
              .or(() -> date.flatMap(any -> state.outlines().values().stream().findFirst()))
              .map(it -> new VersionRecorded(it, date));
      return Effect()
          .persist(event.stream().toList())
          .thenReply(query.replyTo(), it -> it.find(query.versions()));
    }

    /** Below level 5, a rollback can still let version 0.5 run the steps. */
    private Optional<Instant> dateOrPoll() {
      if (host.partitions().hasLevel5()) {
        return Optional.of(LateRetries.of(system, host).now().truncatedTo(ChronoUnit.SECONDS));
      }
      var poll = new Consult(List.of(), Optional.empty(), system.ignoreRef());
      timers.startSingleTimer(new Forwarded(poll), LEVEL_POLL);
      return Optional.empty();
    }
  }
}
