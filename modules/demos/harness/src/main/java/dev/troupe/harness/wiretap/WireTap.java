package dev.troupe.harness.wiretap;

import dev.troupe.core.Wire;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.remote.artery.RemoteInstrument;

/**
 * Stamps each outgoing message with its sender and a number, and reads that stamp from incoming
 * ones. Pekko creates one instance per encoder and decoder.
 */
public final class WireTap extends RemoteInstrument {

  /** Pekko reserves 1 to 7, and allows up to 31. */
  private static final byte IDENTIFIER = 17;

  private final WireTapSetup setup;
  private final byte[] self;

  /**
   * @throws IllegalStateException without a {@link WireTapSetup}
   */
  public WireTap(ExtendedActorSystem system) {
    setup =
        system
            .settings()
            .setup()
            .get(WireTapSetup.class)
            .orElseThrow(
                () ->
                    new IllegalStateException(
                        "a wire tap needs a WireTapSetup of its actor system: set"
                            + " troupe.node.messages instead of naming this class"));
    self = setup.node().name().getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public byte identifier() {
    return IDENTIFIER;
  }

  @Override
  public void remoteWriteMetadata(
      ActorRef recipient, Object message, ActorRef sender, ByteBuffer buffer) {
    if (message instanceof Wire wire && recipient != null) {
      long number = setup.nextNumber();
      buffer.putLong(number).putInt(self.length).put(self);
      var to = recipient.path().address();
      setup
          .trace()
          .emit(
              "message-sent",
              "to",
              to.getHost().orElse("") + ":" + to.getPort().orElse(0),
              "kind",
              wire.content().getClass().getSimpleName(),
              "number",
              number);
    }
  }

  @Override
  public void remoteReadMetadata(
      ActorRef recipient, Object message, ActorRef sender, ByteBuffer buffer) {
    long number = buffer.getLong();
    byte[] from = new byte[buffer.getInt()];
    buffer.get(from);
    setup
        .trace()
        .emit(
            "message-received", "from", new String(from, StandardCharsets.UTF_8), "number", number);
  }

  /** Recorded earlier, on serialization, because by now it may already have been received. */
  @Override
  public void remoteMessageSent(
      ActorRef recipient, Object message, ActorRef sender, int size, long time) {}

  @Override
  public void remoteMessageReceived(
      ActorRef recipient, Object message, ActorRef sender, int size, long time) {}
}
