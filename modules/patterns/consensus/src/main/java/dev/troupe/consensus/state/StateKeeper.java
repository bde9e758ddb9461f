package dev.troupe.consensus.state;

import dev.troupe.consensus.replicatedlog.FrameLimit;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.SizeLimits;
import dev.troupe.consensus.state.Ask.Awaited;
import dev.troupe.consensus.state.TypedMachine.Changed;
import dev.troupe.core.Bytes;
import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.ProtocolKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apiguardian.api.API;

/**
 * Holds waiting queries on a member's node. It evaluates them against the states that the member
 * publishes, so even a hundred thousand of them do not slow the group down.
 */
@API(status = API.Status.INTERNAL)
public final class StateKeeper<S extends ReplicatedState<S>>
    extends AbstractBehavior<StateKeeper.Message> {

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

  private record News<S>(Changed<S> changed) implements Message {}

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

  static <S extends ReplicatedState<S>> Behavior<Message> create(
      NodeContext node, String group, S empty, StateForm<S> form) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  node.discovery().announce(key(group), context.getSelf());
                  timers.startTimerWithFixedDelay(new Sweep(), SWEEP);
                  return new StateKeeper<>(context, node, empty, form);
                }));
  }

  /** Returns the message with which the member's state machine publishes a change. */
  static <S> Message news(Changed<S> changed) {
    return new News<>(changed);
  }

  private StateKeeper(ActorContext<Message> context, NodeContext node, S empty, StateForm<S> form) {
    super(context);
    this.node = node;
    this.form = form;
    this.frame = FrameLimit.of(context.getSystem().settings().config());
    this.state = empty;
  }

  @Override
  public Receive<Message> createReceive() {
    return newReceiveBuilder().onMessage(Message.class, this::receive).build();
  }

  private Behavior<Message> receive(Message message) {
    switch (message) {
      case Await await -> await(await);
      case News<?> news -> follow(news);
      case Sweep sweep -> sweep();
    }
    return this;
  }

  private void await(Await asked) {
    Awaited<?> question;
    try {
      question = (Awaited<?>) form.message(asked.question().array());
    } catch (RuntimeException e) {
      asked.replyTo().tell(new Refused(asked.id(), "not a waiting query: " + e.getMessage()));
      return;
    }
    long hold = Math.clamp(asked.millis(), 0, HOLD.toMillis());
    var one =
        new Waiting(
            asked, question, node.monotonic().nanos() + TimeUnit.MILLISECONDS.toNanos(hold));
    if (!answer(one, () -> state.answer(question))) {
      waiting.computeIfAbsent(question.topic(), topic -> new LinkedHashSet<>()).add(one);
      held.add(one);
    }
  }

  /**
   * Replies if there is a result, and returns whether it did. A failure affects only this query.
   */
  private boolean answer(Waiting one, Supplier<Optional<?>> result) {
    Optional<Reply> reply;
    try {
      reply = result.get().map(it -> encode(one.asked(), it));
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
      boolean anew = touched.equals(Changed.ALL); // the intermediate states are unknown
      for (String topic : anew ? List.copyOf(waiting.keySet()) : prefixes(touched)) {
        waiting
            .get(topic)
            .removeIf(
                one ->
                    answer(
                        one,
                        () ->
                            anew
                                ? state.answer(one.question())
                                : state.answerAfter(before, one.question())));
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
        next = waiting.floorKey(common(next, touched));
      }
    }
    return found;
  }

  private static String common(String one, String other) {
    int length = 0;
    while (length < Math.min(one.length(), other.length())
        && one.charAt(length) == other.charAt(length)) {
      length++;
    }
    return one.substring(0, length);
  }

  private void sweep() {
    long now = node.monotonic().nanos();
    while (!held.isEmpty() && held.element().until() <= now) {
      Waiting old = held.remove();
      Set<Waiting> here = waiting.get(old.question().topic());
      if (here != null && here.remove(old)) {
        if (!answer(old, () -> state.soFar(old.question()))) {
          old.asked().replyTo().tell(new NotYet(old.asked().id()));
        }
        waiting.computeIfPresent(
            old.question().topic(), (same, left) -> left.isEmpty() ? null : left);
      }
    }
  }
}
