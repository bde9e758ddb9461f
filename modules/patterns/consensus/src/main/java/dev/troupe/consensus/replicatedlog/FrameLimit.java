package dev.troupe.consensus.replicatedlog;

import com.typesafe.config.Config;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/**
 * The largest payload that one message between nodes can carry. Pekko's remoting drops a larger
 * message without notifying either side, so the caller would wait for its timeout.
 *
 * @param maxPayload in bytes
 */
@API(status = API.Status.INTERNAL)
public record FrameLimit(long maxPayload) {

  private static final String PROVIDER = "pekko.actor.provider";
  static final String FRAME_SIZE = "pekko.remote.artery.advanced.maximum-frame-size";
  private static final String LARGE_SIZE = "pekko.remote.artery.advanced.maximum-large-frame-size";
  private static final String LARGE_DESTINATIONS = "pekko.remote.artery.large-message-destinations";

  /** Bytes reserved for Artery's header, actor paths and the other fields of a message. */
  private static final int ENVELOPE = 4 * 1024;

  /** With Artery's default frame size. */
  private static final int DEFAULT_MAX_PAYLOAD = 256 * 1024 - ENVELOPE;

  /** Returns the limit of an actor system with this configuration; none without remoting. */
  public static FrameLimit of(Config config) {
    if (!config.hasPath(PROVIDER) || config.getString(PROVIDER).equals("local")) {
      return new FrameLimit(Long.MAX_VALUE);
    }
    if (!config.hasPath(FRAME_SIZE)) {
      return new FrameLimit(DEFAULT_MAX_PAYLOAD); // the simulation needs no remoting module
    }
    boolean large =
        config.hasPath(LARGE_DESTINATIONS) && !config.getList(LARGE_DESTINATIONS).isEmpty();
    long frame = Math.max(config.getBytes(FRAME_SIZE), large ? config.getBytes(LARGE_SIZE) : 0);
    return new FrameLimit(frame - ENVELOPE);
  }

  /** Returns the reason why a request of this size cannot be sent, or empty if it fits. */
  public Optional<String> checkRequest(int bytes) {
    return check("request", bytes, "split it");
  }

  /** Returns the reason why a reply of this size cannot reach its recipient, or empty if it can. */
  public Optional<String> checkReply(int bytes, ActorRef<?> recipient) {
    return bytes > maxPayload && recipient.path().address().hasGlobalScope()
        ? check("reply", bytes, "request less at a time")
        : Optional.empty();
  }

  private Optional<String> check(String what, int bytes, String remedy) {
    return bytes <= maxPayload
        ? Optional.empty()
        : Optional.of(
            "the %s has %d bytes, but a message between nodes carries at most %d (%s): %s"
                .formatted(what, bytes, maxPayload, FRAME_SIZE, remedy));
  }
}
