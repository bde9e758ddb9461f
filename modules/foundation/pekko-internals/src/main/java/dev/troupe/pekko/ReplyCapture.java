package dev.troupe.pekko;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.InternalActorRef;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.internal.adapter.ActorRefAdapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apiguardian.api.API;

/**
 * The {@code replyTo} that the wrapped actor sees. It holds back replies until the first of them is
 * persisted, and from then on passes them straight to the client. Thread-safe.
 *
 * <p>A {@code tell} on this object is captured synchronously, which lets a reply share a write with
 * its events. But a reference that is serialized, or converted to a classic one, bypasses this
 * object. If that happens before the first reply, a relay actor is spawned to supply the address.
 */
@API(status = API.Status.INTERNAL)
public final class ReplyCapture<R> extends ActorRefAdapter<R> {

  /** How long a relay waits for further replies after it has forwarded one. */
  private static final Duration LINGER = Duration.ofMinutes(1);

  /** Pekko's scheduler rejects very long delays. */
  private static final Duration MAX_WAIT = Duration.ofDays(20);

  private enum Relay {
    IDLE
  }

  /** Numbers the relays of an actor system. */
  private static final class Relays implements Extension {
    static final ExtensionId<Relays> ID =
        new ExtensionId<>() {
          @Override
          public Relays createExtension(ActorSystem<?> system) {
            return new Relays();
          }
        };

    final AtomicLong spawned = new AtomicLong();
  }

  private final transient ActorRef<R> client;
  private final transient ActorSystem<?> system;
  private final transient Duration maxWait;
  private final transient List<R> held = new ArrayList<>();
  private transient Runnable onFirstReply = () -> {};
  private transient boolean hasReply;
  private transient boolean isReleased;

  /** Chosen once, because the path determines {@code equals} and {@code hashCode}. */
  private transient InternalActorRef address;

  /**
   * @param window how long a first reply is waited for
   */
  public ReplyCapture(ActorRef<R> client, ActorSystem<?> system, Duration window) {
    super(ActorRefAdapter.toClassic(client));
    this.client = client;
    this.system = system;
    this.maxWait = window.compareTo(MAX_WAIT) < 0 ? window : MAX_WAIT;
  }

  @Override
  public synchronized void tell(R reply) {
    if (isReleased) {
      client.tell(reply);
      return;
    }
    held.add(reply);
    hasReply = true;
    if (held.size() == 1) {
      onFirstReply.run();
    }
  }

  /** Returns the first reply, if it has arrived and is still held back. */
  public synchronized Optional<R> first() {
    return held.stream().findFirst();
  }

  /** Runs the action when the first reply arrives, or now if it has. */
  public synchronized void onFirstReply(Runnable action) {
    onFirstReply = action;
    if (!held.isEmpty()) {
      action.run();
    }
  }

  /** Drops what is held back. */
  public synchronized void discard() {
    held.clear();
  }

  /** Sends the client what was held back, and stops capturing. */
  public synchronized void release() {
    isReleased = true;
    held.forEach(client::tell);
    held.clear();
  }

  @Override
  public synchronized InternalActorRef classicRef() {
    if (address == null) {
      address = hasReply || isReleased ? super.classicRef() : spawnRelay();
    }
    return address;
  }

  @Override
  public ActorPath path() {
    return classicRef().path();
  }

  private InternalActorRef spawnRelay() {
    String name = "reply-relay-" + system.registerExtension(Relays.ID).spawned.incrementAndGet();
    var relay = Behaviors.supervise(relay()).onFailure(SupervisorStrategy.resume());
    return ActorRefAdapter.toClassic(system.systemActorOf(relay, name, Props.empty()));
  }

  @SuppressWarnings("unchecked") // the address was given out as an ActorRef<R>
  private Behavior<Object> relay() {
    return Behaviors.setup(
        context -> {
          context.setReceiveTimeout(maxWait, Relay.IDLE);
          return Behaviors.receiveMessage(
              reply -> {
                if (reply == Relay.IDLE) {
                  return Behaviors.stopped();
                }
                tell((R) reply);
                context.setReceiveTimeout(LINGER, Relay.IDLE);
                return Behaviors.same();
              });
        });
  }

  /** Does not use the path, so that logging a command spawns no relay. */
  @Override
  public String toString() {
    return client.toString();
  }
}
