package dev.troupe.clusterjournal;

import dev.troupe.clusterjournal.Journal.Claimed;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * The persistence ids that actors of this node have claimed: each actor when it recovers, before it
 * reads anything. Whoever had claimed the id before cannot write any more. For any thread.
 */
final class Claims {

  /** Of an id that nobody has claimed. */
  static final long NOBODY = 0;

  /** What a group has answered. */
  record Granted(int group, Claimed claimed) {}

  private record Claim(ActorRef<?> actor, long writer, CompletionStage<Granted> granted) {
    CompletionStage<Claimed> answer() {
      return granted.thenApply(Granted::claimed);
    }
  }

  private final RandomGenerator random;
  private final BiFunction<String, Long, CompletionStage<Granted>> group;
  private final ActorRef<ActorRef<?>> watcher;
  private final Map<String, Claim> held = new TreeMap<>();

  /** Those whose actor has only read its snapshot. */
  private final Map<String, Claim> begun = new TreeMap<>();

  private final Map<ActorRef<?>, Set<String>> ids = new TreeMap<>();

  /**
   * @param group has an id claimed by a writer
   */
  Claims(
      ActorSystem<?> system,
      RandomGenerator random,
      BiFunction<String, Long, CompletionStage<Granted>> group) {
    this.random = random;
    this.group = group;
    this.watcher = system.systemActorOf(watching(), "claims", Props.empty());
  }

  private Behavior<ActorRef<?>> watching() {
    return Behaviors.<ActorRef<?>>receive(
        (context, actor) -> {
          context.watch(actor);
          return Behaviors.same();
        },
        (context, signal) -> {
          if (signal instanceof Terminated ended) {
            ended(ended.getRef());
          }
          return Behaviors.same();
        });
  }

  /** What it has still sent is refused: another one may have begun elsewhere. */
  private synchronized void ended(ActorRef<?> actor) {
    for (String id : ids.remove(actor)) {
      held.computeIfPresent(id, (same, claim) -> claim.actor().equals(actor) ? null : claim);
      begun.computeIfPresent(id, (same, claim) -> claim.actor().equals(actor) ? null : claim);
    }
  }

  /** The actor asks for its snapshot, and then for its events: that is one claim. */
  synchronized CompletionStage<Claimed> beforeSnapshot(
      String id, org.apache.pekko.actor.ActorRef actor) {
    Claim claim = claim(id, actor);
    begun.put(id, claim);
    return claim.answer();
  }

  synchronized CompletionStage<Claimed> beforeEvents(
      String id, org.apache.pekko.actor.ActorRef actor) {
    Claim claim = begun.remove(id);
    return claim != null && claim.actor().equals(Adapter.toTyped(actor))
        ? claim.answer()
        : claim(id, actor).answer();
  }

  private Claim claim(String id, org.apache.pekko.actor.ActorRef actor) {
    long writer = newNumber();
    var claim = new Claim(Adapter.toTyped(actor), writer, group.apply(id, writer));
    held.put(id, claim);
    ids.computeIfAbsent(claim.actor(), any -> new TreeSet<>()).add(id);
    watcher.tell(claim.actor());
    return claim;
  }

  /** That nobody else has: neither an actor nor a write. */
  synchronized long newNumber() {
    return random.nextLong(1, Long.MAX_VALUE);
  }

  /** By which the id was claimed here, if it is: in the log of another group it means nothing. */
  synchronized OptionalLong index(String id, int group) {
    Claim claim = held.get(id);
    var answer = claim == null ? null : claim.granted().toCompletableFuture();
    return answer == null
            || !answer.isDone()
            || answer.isCompletedExceptionally()
            || answer.join().group() != group
            || answer.join().claimed().index() == 0
        ? OptionalLong.empty()
        : OptionalLong.of(answer.join().claimed().index());
  }

  /** Under which number this node writes for the id. */
  synchronized long writer(String id) {
    Claim claim = held.get(id);
    return claim == null ? NOBODY : claim.writer();
  }
}
