package dev.troupe.benchmarks.repair;

import dev.troupe.core.Wire;
import dev.troupe.replication.store.Replica;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.LongAdder;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.remote.artery.RemoteInstrument;

/** Counts the bytes of all messages between replicas that the nodes in this JVM send. */
public final class TrafficCounter extends RemoteInstrument {

  private static final byte IDENTIFIER = 18;
  private static final LongAdder BYTES = new LongAdder();

  /** Returns the bytes since the last call. */
  static long bytes() {
    return BYTES.sumThenReset();
  }

  @Override
  public byte identifier() {
    return IDENTIFIER;
  }

  @Override
  public void remoteMessageSent(
      ActorRef recipient, Object message, ActorRef sender, int size, long time) {
    Object content = message instanceof Wire wire ? wire.content() : message;
    if (content instanceof Replica.Command || content instanceof Replica.Reply) {
      BYTES.add(size);
    }
  }

  @Override
  public void remoteWriteMetadata(
      ActorRef recipient, Object message, ActorRef sender, ByteBuffer buffer) {}

  @Override
  public void remoteReadMetadata(
      ActorRef recipient, Object message, ActorRef sender, ByteBuffer buffer) {}

  @Override
  public void remoteMessageReceived(
      ActorRef recipient, Object message, ActorRef sender, int size, long time) {}
}
