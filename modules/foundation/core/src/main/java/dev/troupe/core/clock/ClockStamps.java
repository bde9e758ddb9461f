package dev.troupe.core.clock;

import java.nio.ByteBuffer;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.remote.artery.RemoteInstrument;

/**
 * Attaches the node's {@link HybridClock} to each outgoing remote message, and advances the clock
 * with each incoming one. Enable it with one setting:
 *
 * <pre>{@code
 * pekko.remote.artery.advanced.instruments = ["dev.troupe.core.clock.ClockStamps"]
 * }</pre>
 */
public final class ClockStamps extends RemoteInstrument {

  /** Pekko reserves the identifiers 1 to 7, and the maximum is 31. */
  private static final byte IDENTIFIER = 18;

  private final ActorSystem<?> system;

  /** Called by Pekko for each connection. */
  public ClockStamps(ExtendedActorSystem system) {
    this.system = Adapter.toTyped(system);
  }

  @Override
  public byte identifier() {
    return IDENTIFIER;
  }

  @Override
  public void remoteWriteMetadata(
      ActorRef recipient, Object message, ActorRef sender, ByteBuffer buffer) {
    HybridClock.of(system).ifPresent(clock -> clock.stamp().write(buffer));
  }

  @Override
  public void remoteReadMetadata(
      ActorRef recipient, Object message, ActorRef sender, ByteBuffer buffer) {
    ClockStamp stamp = ClockStamp.read(buffer);
    HybridClock.of(system).ifPresent(clock -> clock.hear(stamp));
  }

  /** Does nothing; this instrument takes no measurements. */
  @Override
  public void remoteMessageSent(
      ActorRef recipient, Object message, ActorRef sender, int size, long time) {}

  @Override
  public void remoteMessageReceived(
      ActorRef recipient, Object message, ActorRef sender, int size, long time) {}
}
