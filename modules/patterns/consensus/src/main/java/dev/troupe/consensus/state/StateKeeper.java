package dev.troupe.consensus.state;

import dev.troupe.consensus.replicatedlog.AwaitedTopics;
import dev.troupe.consensus.replicatedlog.FrameLimit;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.SizeLimits;
import dev.troupe.consensus.state.Ask.Awaited;
import dev.troupe.consensus.state.TypedMachine.Changed;
import dev.troupe.core.Bytes;
import dev.troupe.core.Wire;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.ProtocolKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apiguardian.api.API;

/**
 * Holds waiting queries on a member's node. It evaluates them against the states that the member
 * publishes, so even a hundred thousand of them do not slow the group down.
 */
@API(status = API.Status.INTERNAL)
public final class StateKeeper<S extends ReplicatedState<S>> {

  /**
   * The maximum time that a query is held. The client must then repeat it, to show that it is
   * alive.
   */
  static final Duration HOLD = Duration.ofSeconds(30);

  static final Duration SWEEP = Duration.ofSeconds(1);

  /** The messages of this actor. */
  public sealed interface Message {}

  /**
   * Submits a waiting query.
   *
   * @param id is echoed in the reply
   * @param millis how long to wait before replying with {@link ReplicatedState#soFar}
   */
  public record Await(long id, Bytes question, long millis, ActorRef<Reply> replyTo)
      implements Message, Wire {}

  /** A change that the member's state machine publishes. */
  record News<S>(Changed<S> changed) implements Message {}

  private record Sweep() implements Message {}

  /** The replies of this actor. */
  public sealed interface Reply extends Wire {
    long id();
  }

  public record Arrived(long id, Bytes answer) implements Reply {}

  /** There is no result yet. Repeat the query. */
  public record NotYet(long id) implements Reply {}

  /** The query is invalid, has failed, or has a result that is too large. */
  public record Refused(long id, String why) implements Reply {}

  private record Waiting(Await asked, Awaited<?> question, long until) {}

  private final NodeContext node;
  private final StateForm<S> form;
  private final FrameLimit frame;
  private final Optional<AwaitedTopics> awaited;
  private S state;
  private SizeLimits sizes = SizeLimits.DEFAULT;
  private final TreeMap<String, Set<Waiting>> waiting = new TreeMap<>();

  /** Ordered by deadline. It may still contain queries that have been answered. */
  private final PriorityQueue<Waiting> held =
      new PriorityQueue<>(Comparator.comparingLong(Waiting::until));

  /** Returns the key under which the actors of a group are discovered. */
  static ProtocolKey<Message> key(String group) {
    return new ProtocolKey<>("waiting-" + ReplicatedLog.key(group).name(), Message.class);
  }

  /**
   * @param reportsTopics whether the leader announces commits only to followers that await them
   */
  static <S extends ReplicatedState<S>> Behavior<Message> create(
      NodeContext node, StateGroup<S> group, boolean reportsTopics) {
    return Actors.withTimers(
        (context, timers) -> {
          node.discovery().announce(key(group.name()), context.getSelf());
          timers.startTimerWithFixedDelay(new Sweep(), SWEEP);
          return Behaviors.receiveMessage(
              new StateKeeper<>(context, node, group, reportsTopics)::receive);
        });
  }

  private StateKeeper(
      ActorContext<Message> context, NodeContext node, StateGroup<S> group, boolean reportsTopics) {
    this.node = node;
    this.awaited =
        reportsTopics ? Optional.of(new AwaitedTopics(node, group.name())) : Optional.empty();
    this.form = group.form();
    this.frame = FrameLimit.of(context.getSystem().settings().config());
    this.state = group.empty();
  }

  private Behavior<Message> receive(Message message) {
    switch (message) {
      case Await await -> await(await);
      case News<?> news -> follow(news);
      case Sweep sweep -> sweep();
    }
    return Behaviors.same();
  }

  private void await(Await asked) {
    Awaited<?> question;
    try {
      question = (Awaited<?>) form.message(asked.question().array());
    } catch (RuntimeException e) {
      asked.replyTo().tell(new Refused(asked.id(), "not a waiting query: " + e.getMessage()));
      return;
    }
    // Even if there is a result: it may be stale, and the client may then ask again.
    awaited.ifPresent(it -> it.add(question.topic()));
    long hold = Math.clamp(asked.millis(), 0, HOLD.toMillis());
    var one =
        new Waiting(
            asked, question, node.monotonic().nanos() + TimeUnit.MILLISECONDS.toNanos(hold));
    if (!answer(one, state::answer)) {
      waiting.computeIfAbsent(question.topic(), topic -> new LinkedHashSet<>()).add(one);
      held.add(one);
    }
  }

  /**
   * Replies if there is a result, and returns whether it did. A failure affects only this query.
   */
  private boolean answer(Waiting one, Function<Awaited<?>, Optional<?>> result) {
    Optional<Reply> reply;
    try {
      reply = result.apply(one.question()).map(it -> encode(one.asked(), it));
    } catch (RuntimeException e) {
      reply = Optional.of(new Refused(one.asked().id(), "the query failed: " + e.getMessage()));
    }
    reply.ifPresent(one.asked().replyTo()::tell);
    return reply.isPresent();
  }

  private Reply encode(Await asked, Object result) {
    Optional<byte[]> bytes = form.bytesWithin(result, sizes.readBytes());
    if (bytes.isEmpty()) {
      return new Refused(
          asked.id(), TypedMachine.tooLarge(SizeLimits.MAX_READ_BYTES, sizes.readBytes()));
    }
    return frame
        .checkReply(bytes.get().length, asked.replyTo())
        .<Reply>map(reason -> new Refused(asked.id(), reason))
        .orElseGet(() -> new Arrived(asked.id(), new Bytes(bytes.get())));
  }

  @SuppressWarnings("unchecked") // it comes from this group's state machine
  private void follow(News<?> news) {
    S before = state;
    state = (S) news.changed().state();
    sizes = news.changed().sizes();
    for (String touched : news.changed().touched()) {
      boolean isReplaced = touched.equals(Changed.ALL); // the intermediate states are unknown
      Function<Awaited<?>, Optional<?>> result =
          query -> isReplaced ? state.answer(query) : state.answerAfter(before, query);
      for (String topic : isReplaced ? List.copyOf(waiting.keySet()) : prefixes(touched)) {
        waiting.get(topic).removeIf(one -> answer(one, result));
        waiting.computeIfPresent(topic, (same, left) -> left.isEmpty() ? null : left);
      }
    }
  }

  /** Returns the waiting topics that are prefixes of the touched one, without a full scan. */
  private List<String> prefixes(String touched) {
    var found = new ArrayList<String>();
    String next = waiting.floorKey(touched);
    while (next != null) {
      if (touched.startsWith(next)) {
        found.add(next);
        next = waiting.lowerKey(next);
      } else {
        int common = Arrays.mismatch(next.toCharArray(), touched.toCharArray());
        next = waiting.floorKey(next.substring(0, common));
      }
    }
    return found;
  }

  private void sweep() {
    awaited.ifPresent(it -> it.refresh(waiting.keySet()));
    long now = node.monotonic().nanos();
    while (!held.isEmpty() && held.element().until() <= now) {
      Waiting old = held.remove();
      Set<Waiting> here = waiting.get(old.question().topic());
      if (here != null && here.remove(old)) {
        if (!answer(old, state::soFar)) {
          old.asked().replyTo().tell(new NotYet(old.asked().id()));
        }
        waiting.computeIfPresent(
            old.question().topic(), (same, left) -> left.isEmpty() ? null : left);
      }
    }
  }
}
