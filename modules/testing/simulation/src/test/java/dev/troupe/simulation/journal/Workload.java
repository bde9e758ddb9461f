package dev.troupe.simulation.journal;

import dev.troupe.simulation.HostileInput;
import dev.troupe.simulation.Swarm;
import dev.troupe.simulation.journal.Entity.Retention;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/** Entities, views and durable states on one node, with the model of what they may observe. */
final class Workload {

  private static final String TAG = "tag";
  private static final int MAX_KEPT_EVENTS = 15;

  private final RandomGenerator random;
  private final Consumer<String> reached;
  private final int maxPayload;
  private final boolean hasShortLived;
  private final boolean deletesStates;
  private final boolean hasNewConsumers;
  private final int pollEveryTicks;
  private final List<Entity> longLived = new ArrayList<>();
  private final List<Entity> entities = new ArrayList<>();
  private final List<View> views = new ArrayList<>();
  private final List<DurableState> states = new ArrayList<>();
  private final Set<String> unverified = new TreeSet<>();
  private final Entity probe = new Entity("probe", "probe", Retention.KEEP_ALL);
  private Optional<String> violation = Optional.empty();
  private int counter;

  Workload(Swarm swarm, boolean isDiskSmall, Consumer<String> reached) {
    this.random = swarm.random("workload");
    this.reached = reached;
    maxPayload = isDiskSmall ? 600 : swarm.pick("max payload", 20, 600, 5000);
    hasShortLived = swarm.enabled("short-lived", 0.6);
    deletesStates = swarm.enabled("state-deletions");
    hasNewConsumers = swarm.enabled("new-consumers");
    pollEveryTicks = swarm.pick("poll every ticks", 8, 40, 300);
    HostileInput input = swarm.input("names");
    Set<String> ids = new TreeSet<>(List.of("cart|1", "cart|2", "order"));
    String otherTag = "other";
    if (swarm.enabled("hostile-names")) {
      // Pekko itself rejects blank persistence ids.
      Stream.generate(input::shortString)
          .filter(id -> !id.trim().isEmpty())
          .limit(8)
          .forEach(ids::add);
      otherTag = input.shortString();
    }
    if (!isDiskSmall && swarm.enabled("long-id", 0.1)) {
      ids.add(HostileInput.longStrings(255).getLast());
    }
    for (String id : ids) {
      Retention retention = Retention.values()[random.nextInt(Retention.values().length)];
      longLived.add(new Entity(id, longLived.size() == 1 ? otherTag : TAG, retention));
    }
    entities.addAll(longLived);
    entities.add(probe);
    if (swarm.enabled("views", 0.7)) {
      views.add(new View(this, "view", TAG));
      views.add(new View(this, "view-" + otherTag, otherTag));
    }
    if (swarm.enabled("durable-states")) {
      ids.stream()
          .filter(id -> id.length() < 100)
          .limit(4)
          .forEach(id -> states.add(new DurableState(this, id, "state-" + states.size())));
    }
  }

  /** Starts a few operations. */
  void tick(ActorSystem<?> system) {
    Entity entity = longLived.get(random.nextInt(longLived.size()));
    boolean isFull =
        entity.retention == Retention.KEEP_ALL && entity.acknowledged > MAX_KEPT_EVENTS;
    start(system, entity, isFull ? 0 : 1 + random.nextInt(3));
    if (hasShortLived) {
      var shortLived = new Entity("session|" + entities.size(), TAG, Retention.DELETE_ALL);
      entities.add(shortLived);
      start(system, shortLived, 4);
    }
    for (View view : views) {
      if (!view.isBusy && random.nextInt(pollEveryTicks) == 0) {
        if (hasNewConsumers && random.nextInt(3) == 0) {
          view.rebuild();
        }
        view.poll(system);
      }
    }
    if (!states.isEmpty() && random.nextInt(3) == 0) {
      DurableState state = states.get(random.nextInt(states.size()));
      if (!state.isBusy) {
        boolean deletes = deletesStates && random.nextInt(4) == 0;
        state.update(system, deletes ? Optional.empty() : Optional.of(payload()));
      }
    }
  }

  /** Lets the views catch up, recovers every entity and probes writes, but deletes nothing. */
  void settle(ActorSystem<?> system, boolean mayRebuildViews) {
    for (View view : views) {
      if (!view.isBusy) {
        if (mayRebuildViews && view.isOffsetRejected()) {
          view.rebuild();
        }
        view.poll(system);
      }
    }
    entities.stream().filter(it -> unverified.contains(it.id)).forEach(it -> start(system, it, 0));
    if (probe.acknowledged == 0) {
      start(system, probe, 1);
    }
  }

  /** Demands one more recovery of every long-lived entity, and of a sample of the others. */
  void verifyEntities() {
    entities.stream()
        .filter(it -> longLived.contains(it) || random.nextInt(10) == 0)
        .forEach(it -> unverified.add(it.id));
  }

  private void start(ActorSystem<?> system, Entity entity, int count) {
    if (!entity.isBusy) {
      entity.isBusy = true;
      List<String> events = Stream.generate(this::payload).limit(count).toList();
      var classic = (ExtendedActorSystem) Adapter.toClassic(system);
      classic.systemActorOf(
          Props.create(EntitySession.class, () -> new EntitySession(this, entity, events)),
          "session-" + counter++);
    }
  }

  private String payload() {
    return counter++ + ":" + "x".repeat(random.nextInt(maxPayload));
  }

  /** The node starts: whatever was in flight is over. */
  void nodeStarts() {
    entities.forEach(it -> it.isBusy = false);
    views.forEach(it -> it.isBusy = false);
    states.forEach(it -> it.isBusy = false);
  }

  void dataLost() {
    entities.forEach(Entity::dataLost);
    views.forEach(View::dataLost);
    states.forEach(DurableState::dataLost);
  }

  void recovered(Entity entity) {
    unverified.remove(entity.id);
  }

  void acknowledged(Entity entity, long sequenceNr, String event) {
    entity.acknowledged = sequenceNr;
    views.stream()
        .filter(view -> view.tag.equals(entity.tag))
        .forEach(view -> view.expect(entity, sequenceNr, event));
  }

  /** Counts a failed operation under the name of its cause, and returns the cause. */
  Throwable failed(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    reached(cause.getClass().getSimpleName());
    return cause;
  }

  void reached(String name) {
    reached.accept(name);
  }

  void violation(String what, String subject) {
    violation = violation.or(() -> Optional.of("%s%n(%.40s)".formatted(what, subject)));
  }

  /** An invariant for the simulation. */
  boolean checkNoViolation() {
    if (violation.isPresent()) {
      throw new AssertionError(violation.get());
    }
    return true;
  }

  boolean acceptsWrites() {
    return probe.acknowledged > 0;
  }

  boolean hasRecoveredAll() {
    return unverified.isEmpty();
  }

  boolean areViewsCaughtUp() {
    return views.stream().allMatch(View::isCaughtUp);
  }

  /** Returns an upper bound of the bytes that the events and ids need. */
  long liveBytes() {
    return entities.stream().mapToLong(Entity::liveBytes).sum();
  }

  /** Returns an upper bound of the bytes that the durable states need. */
  long liveStateBytes() {
    return states.size() * (maxPayload + 200L);
  }

  /** Returns an upper bound of one write, by which a segment can exceed its size. */
  long maxWriteBytes() {
    return 4L * (maxPayload + 100)
        + 2 * longLived.stream().mapToInt(it -> utf8Length(it.id)).max().orElseThrow();
  }

  static int utf8Length(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }
}
