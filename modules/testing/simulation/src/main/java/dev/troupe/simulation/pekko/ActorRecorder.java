package dev.troupe.simulation.pekko;

import dev.troupe.simulation.explain.Actor;
import dev.troupe.simulation.explain.Description;
import dev.troupe.simulation.explain.Entry;
import dev.troupe.simulation.explain.Entry.Kind;
import dev.troupe.simulation.explain.Recorder;
import dev.troupe.simulation.kernel.CallerFrame;
import dev.troupe.simulation.kernel.Loop;
import dev.troupe.simulation.kernel.Task;
import dev.troupe.simulation.pekko.recording.JournalRecorder;
import dev.troupe.simulation.pekko.recording.Payload;
import dev.troupe.simulation.pekko.recording.Replies;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.internal.adapter.ActorAdapter;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.dispatch.Mailbox;
import org.apache.pekko.dispatch.NodeMessageQueue;
import org.apache.pekko.dispatch.QueueBasedMessageQueue;
import org.apiguardian.api.API;
import scala.util.Try;

/**
 * Passes the messages of the application to a {@link Recorder}. A message stays one entry while
 * Pekko's own actors, such as shard regions and singleton proxies, buffer and forward it.
 */
@API(status = API.Status.INTERNAL)
public final class ActorRecorder {

  private static final String STRUCTURE = "^/(user|system)/(singletonManager[^/]*/(?=.))?";

  /** A live actor. */
  private static final class Known {
    private final Actor actor;
    private final JournalRecorder journal; // null for Pekko's relays
    private boolean usesApplicationMessages;

    private Known(Actor actor, JournalRecorder journal) {
      this.actor = actor;
      this.journal = journal;
    }

    private boolean isRelay() {
      return journal == null;
    }
  }

  /** What handling an envelope continues: its own entry, or else the cause of its sending. */
  private record Queued(Entry entry, boolean isOwnEntry, Object message) {}

  private final Loop loop;
  private final Recorder recorder;
  private final ClusterRecorder cluster;
  private final JournalRecorder.Run journals;
  private final String testClass = callerOfTheBuilder();
  // None of these maps is iterated.
  private final Map<ActorCell, Known> actors = new IdentityHashMap<>();
  private final Map<Envelope, Queued> queued = new IdentityHashMap<>();
  private final Map<Object, Deque<Entry>> relayed = new IdentityHashMap<>();
  private final Map<Entry, Class<?>> inTransit = new IdentityHashMap<>();
  private Entry arriving; // the recorded reply that is about to complete an ask, or null
  private Known running; // null outside the steps of actors

  public ActorRecorder(Loop loop, Recorder recorder) {
    this.loop = loop;
    this.recorder = recorder;
    this.cluster = new ClusterRecorder(recorder);
    this.journals =
        new JournalRecorder.Run(loop, recorder, this::isApplicationEvent, new HashMap<>());
  }

  private static String callerOfTheBuilder() {
    return CallerFrame.of(
        Stream.of(new Throwable().getStackTrace())
            .dropWhile(frame -> !frame.getClassName().endsWith(".SimulationBuilder"))
            .toArray(StackTraceElement[]::new));
  }

  private boolean isApplicationEvent(Object event) {
    return !running.actor.isOfSystem() || Payload.of(event).isOfApplication(testClass);
  }

  /** Returns the recorder of an incarnation's run, or {@code null} if the run is not recorded. */
  static ActorRecorder of(Incarnation node) {
    return node.node().sharedState().recorder();
  }

  void started(Incarnation node, ActorCell cell) {
    Actor actor = actorAt(cell.self().path(), ActorLocations.isEntity(cell), node.name());
    Class<?> type = cell.props().actorClass();
    boolean isRelay = type != ActorAdapter.class && type.getName().startsWith("org.apache.pekko.");
    actors.put(cell, new Known(actor, isRelay ? null : new JournalRecorder(journals, actor)));
    cluster.started(node, cell, actor);
  }

  void stopped(Incarnation node, ActorCell cell) {
    Known known = actors.remove(cell);
    if (known != null) {
      cluster.stopped(node, known.actor);
    }
  }

  private static Actor actorAt(ActorPath path, boolean isEntity, String node) {
    if (ActorLocations.isSingleton(path)) {
      String singleton = ActorLocations.singleton(path);
      return new Actor(singleton, node, true, singleton.startsWith("troupe-"));
    }
    if (isEntity) {
      return new Actor(ActorLocations.entity(path), node, true, false);
    }
    String name = path.toStringWithoutAddress();
    return new Actor(
        name.startsWith("/temp")
            ? Actor.ASK
            : name.equals("/user") ? "guardian" : name.replaceAll(STRUCTURE, ""),
        node,
        false,
        name.startsWith("/system/"));
  }

  /** Returns the id of the node with this address. */
  static String nodeAt(Incarnation asking, Address address) {
    String host = address.host().isDefined() ? address.host().get() : address.system();
    Incarnation there = asking.node().incarnationOf(host);
    return there == null ? host.replaceFirst("^node-", "") : there.name();
  }

  /** Called before an envelope enters a mailbox. */
  void dispatched(Incarnation node, ActorCell cell, Envelope envelope) {
    Object message = envelope.message();
    cluster.dispatched(node, message);
    Known receiver = actors.get(cell);
    Payload payload = Payload.of(message);
    if (receiver != null && isRecorded(payload, receiver)) {
      Entry entry = isApplicationRunning() ? null : localReply(payload, receiver);
      entry = entry != null ? entry : entryOf(payload);
      entry.addressedTo(receiver.actor);
      if (isApplicationRunning() && payload.isAdapted()) {
        arriving = entry; // Scala's context.ask passes the reply on at once
      }
      if (receiver.isRelay()) {
        relayed.computeIfAbsent(payload.value(), first -> new ArrayDeque<>()).add(entry);
      }
      queued.put(envelope, new Queued(entry, true, message));
    } else {
      Entry cause = isApplicationRunning() ? running.journal.sent(message) : recorder.cause();
      queued.put(envelope, new Queued(cause, false, message));
    }
  }

  /**
   * A library's message counts if it is a reply or notification for an actor of the application.
   */
  private boolean isRecorded(Payload payload, Known receiver) {
    if (isOfApplication(payload, receiver.actor)) {
      receiver.usesApplicationMessages = !receiver.isRelay();
      return true;
    }
    return payload.isAdapted() && payload.value() != null && receiver.usesApplicationMessages;
  }

  /** A string or number is the application's unless it passes between the actors of libraries. */
  private boolean isOfApplication(Payload payload, Actor receiver) {
    boolean isFromApplication = isApplicationRunning() && !running.actor.isOfSystem();
    return payload.isOfApplication(testClass)
        || payload.isPlain() && (isFromApplication || !receiver.isOfSystem());
  }

  /** Returns the recorded reply that {@code context.ask} passes to its actor, or {@code null}. */
  private Entry localReply(Payload payload, Known receiver) {
    return Optional.ofNullable(recorder.cause())
        .filter(cause -> payload.isAdapted())
        .flatMap(Entry::message)
        .filter(request -> request.isHandledRequestOf(receiver.actor))
        .map(Entry::reply)
        .orElse(null);
  }

  /** Records the outcome of an ask. */
  private void completed(Entry request, String node, Try<Object> outcome) {
    if (outcome.isFailure()) {
      request.timedOut();
    } else if (arriving != null) {
      request.answeredBy(arriving);
    } else if (isApplicationRunning()) {
      Entry reply = recorder.add(Kind.MESSAGE, Description.of(Payload.of(outcome).value()));
      reply.addressedTo(new Actor(Actor.ASK, node, false, false));
      reply.completed(loop.nanos());
      request.answeredBy(reply);
    }
    arriving = null;
  }

  /** Returns the delivery of a message to another node, which then continues its cause. */
  Runnable sentAcross(Incarnation from, Object message, ActorPath to, Runnable delivery) {
    Payload payload = Payload.of(message);
    Actor receiver = actorAt(to, ActorLocations.isEntityPath(to), nodeAt(from, to.address()));
    boolean isToAsk = receiver.name().equals(Actor.ASK);
    boolean isReply = isToAsk && isApplicationRunning() && running.usesApplicationMessages;
    if (payload.value() == null || !isReply && !isOfApplication(payload, receiver)) {
      return delivery;
    }
    Entry entry = entryOf(payload);
    entry.addressedTo(receiver);
    return () -> {
      if (isToAsk) { // it has no mailbox
        entry.completed(loop.nanos());
      }
      recorder.causedBy(entry);
      arriving = entry;
      delivery.run();
      arriving = null;
    };
  }

  /** Returns the entry of a message that is being forwarded, or else a new one. */
  private Entry entryOf(Payload payload) {
    Object value = payload.value();
    if (isApplicationRunning()) {
      running.usesApplicationMessages = true;
    } else if (running != null && relayed.containsKey(value)) {
      Entry oldest = relayed.get(value).remove();
      if (relayed.get(value).isEmpty()) {
        relayed.remove(value);
      }
      return oldest;
    } else if (inTransit.get(recorder.cause()) == value.getClass()) {
      return recorder.cause(); // a deserialized copy, or the reply to an ask
    }
    Description what = Description.of(value);
    Entry entry =
        recorder.add(
            Kind.MESSAGE,
            isApplicationRunning() ? running.actor : null,
            recorder.cause(),
            payload.isTimer() ? what.between("timer ", "") : what);
    inTransit.put(entry, value.getClass());
    String node = loop.host().name();
    Replies.observe(value, outcome -> completed(entry, node, outcome));
    return entry;
  }

  private boolean isApplicationRunning() {
    return running != null && !running.isRelay();
  }

  /** Called when the running actor writes a durable state. */
  void storesState(Object state) {
    recorder.add(Kind.REPORT, Description.of(state).between("writes its durable state ", ""));
  }

  /** Returns the step of a mailbox, with the next message as its cause. */
  Task observed(Task step, Mailbox mailbox) {
    return new Task(
        step.host(),
        step.kind(),
        step.subject(),
        () -> {
          Known outer = running;
          running = actors.get(mailbox.actor());
          try {
            begin(mailbox.shouldProcessMessage() ? queued.remove(next(mailbox)) : null);
            step.body().run();
            if (isApplicationRunning()) {
              running.journal.stepEnded();
            }
          } finally {
            running = outer;
            arriving = null;
          }
        });
  }

  private void begin(Queued next) {
    if (next != null) {
      recorder.causedBy(next.entry());
    }
    if (!isApplicationRunning()) {
      return;
    }
    recorder.actingAs(running.actor);
    if (next != null && next.isOwnEntry()) {
      next.entry().completed(loop.nanos());
      inTransit.remove(next.entry());
      running.journal.receivedCommand(next.entry());
    } else if (next != null) {
      running.journal.received(next.message());
    }
  }

  /** Returns {@code null} for an empty mailbox, or a custom one that cannot be inspected. */
  private static Envelope next(Mailbox mailbox) {
    return switch (mailbox.messageQueue()) {
      case NodeMessageQueue nodes -> nodes.peek();
      case QueueBasedMessageQueue queue -> queue.queue().peek();
      default -> null;
    };
  }
}
