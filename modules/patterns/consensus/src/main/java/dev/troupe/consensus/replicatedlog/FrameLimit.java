package dev.troupe.consensus.replicatedlog;

import com.typesafe.config.Config;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Applied;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Refused;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Unknown;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Value;
import dev.troupe.core.live.transport.RaftStream;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/**
 * The largest payload that one message between nodes can carry. Pekko's remoting drops a larger
 * message without notifying either side, so the caller would wait for its timeout.
 *
 * @param maxPayload in bytes, for any recipient
 * @param maxLargePayload in bytes, for a recipient that is a large-message destination
 * @param largeDestinations the paths of those recipients
 */
@API(status = API.Status.INTERNAL)
public record FrameLimit(long maxPayload, long maxLargePayload, List<Pattern> largeDestinations) {

  private static final String PROVIDER = "pekko.actor.provider";
  static final String FRAME_SIZE = "pekko.remote.artery.advanced.maximum-frame-size";
  private static final String LARGE_SIZE = "pekko.remote.artery.advanced.maximum-large-frame-size";
  static final String LARGE_DESTINATIONS = "pekko.remote.artery.large-message-destinations";

  /** Bytes reserved for Artery's header, actor paths and the other fields of a message. */
  private static final int ENVELOPE = 4 * 1024;

  private static final int DEFAULT_FRAME = 256 * 1024;

  /** Returns the limit of an actor system with this configuration; none without remoting. */
  public static FrameLimit of(Config config) {
    if (!config.hasPath(PROVIDER) || config.getString(PROVIDER).equals("local")) {
      return new FrameLimit(Long.MAX_VALUE, Long.MAX_VALUE, List.of());
    }
    // The simulation needs no remoting module, so its settings may be absent.
    long frame = config.hasPath(FRAME_SIZE) ? config.getBytes(FRAME_SIZE) : DEFAULT_FRAME;
    // Raft's own stream raises no limit, because another node may lack it.
    List<String> paths = RaftStream.otherDestinations(config);
    long large = paths.isEmpty() ? frame : config.getBytes(LARGE_SIZE);
    return new FrameLimit(
        frame - ENVELOPE, large - ENVELOPE, paths.stream().map(FrameLimit::wildcards).toList());
  }

  /** As in Artery, {@code *} matches within one name, and {@code **} matches several names. */
  private static Pattern wildcards(String path) {
    return Pattern.compile(
        Pattern.quote(path).replace("**", "\\E.+\\Q").replace("*", "\\E[^/]*\\Q"));
  }

  /** The largest payload that some recipient can receive. */
  long maxForAnyRecipient() {
    return Math.max(maxPayload, maxLargePayload);
  }

  /** The largest payload that this actor can receive from another node. */
  long maxFor(ActorRef<?> recipient) {
    String path = recipient.path().toStringWithoutAddress();
    return largeDestinations.stream().anyMatch(large -> large.matcher(path).matches())
        ? maxLargePayload
        : maxPayload;
  }

  /** Returns the reason why a request of this size can reach no other node, or empty if it may. */
  public Optional<String> checkRequest(int bytes) {
    return check("request", bytes, maxForAnyRecipient(), "split it");
  }

  /**
   * Returns the reason why a request of this size cannot reach its recipient, or empty if it can.
   */
  public Optional<String> checkRequest(int bytes, ActorRef<?> recipient) {
    return check("request", bytes, recipient, "split it");
  }

  /** Returns the reason why a reply of this size cannot reach its recipient, or empty if it can. */
  public Optional<String> checkReply(int bytes, ActorRef<?> recipient) {
    return check("reply", bytes, recipient, "request less at a time");
  }

  /** Replaces a reply that remoting would drop by one that gives the reason. */
  public Reply deliverable(Reply reply, ActorRef<Reply> to) {
    Optional<Reply> substitute =
        switch (reply) {
          case Value value ->
              checkReply(value.result().length(), to)
                  .map(reason -> new Refused(value.id(), reason, true));
          case Applied applied ->
              checkReply(applied.result().length(), to)
                  .map(
                      reason ->
                          new Unknown(applied.id(), "the command was applied, but " + reason));
          default -> Optional.empty();
        };
    return substitute.orElse(reply);
  }

  private Optional<String> check(String what, int bytes, ActorRef<?> recipient, String remedy) {
    return bytes > Math.min(maxPayload, maxLargePayload)
            && recipient.path().address().hasGlobalScope()
        ? check(what, bytes, maxFor(recipient), remedy)
        : Optional.empty();
  }

  private static Optional<String> check(String what, int bytes, long max, String remedy) {
    return bytes <= max
        ? Optional.empty()
        : Optional.of(
            "the %s has %d bytes, but a message between nodes carries at most %d (%s): %s"
                .formatted(what, bytes, max, FRAME_SIZE, remedy));
  }
}
