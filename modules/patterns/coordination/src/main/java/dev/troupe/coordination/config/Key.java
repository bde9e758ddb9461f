package dev.troupe.coordination.config;

import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Ask.Awaited;
import dev.troupe.consensus.state.Ask.Change;
import dev.troupe.consensus.state.QueueClass;
import dev.troupe.coordination.lease.Lease;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The protocol of keys: atomic conditional writes, reads and watches. */
public final class Key {

  private Key() {}

  /**
   * Applies all operations if all conditions hold, and otherwise none.
   *
   * @param lease the lease that the written keys expire with, or 0 for none
   * @param when the conditions
   * @param then the operations
   */
  public record Write(long lease, List<Condition> when, List<Operation> then)
      implements Change<WriteReply>, Lease.Bound {

    public Write {
      when = List.copyOf(when);
      then = List.copyOf(then);
    }

    @Override
    public QueueClass queueClass() {
      return then.stream().allMatch(operation -> operation.value().isEmpty())
          ? QueueClass.DRAINING
          : QueueClass.ORDINARY;
    }
  }

  /**
   * A condition on one key. Each part that is present must match.
   *
   * @param version the number of writes since the key was created; 0 if it is absent
   * @param revision the revision of its latest write
   * @param value its value
   */
  public record Condition(
      String key, Optional<Long> version, Optional<Long> revision, Optional<String> value) {

    public Condition {
      Objects.requireNonNull(key, "a condition needs a key");
    }

    public static Condition absent(String key) {
      return version(key, 0);
    }

    public static Condition version(String key, long version) {
      return new Condition(key, Optional.of(version), Optional.empty(), Optional.empty());
    }

    public static Condition revision(String key, long revision) {
      return new Condition(key, Optional.empty(), Optional.of(revision), Optional.empty());
    }

    public static Condition value(String key, String value) {
      return new Condition(key, Optional.empty(), Optional.empty(), Optional.of(value));
    }
  }

  /**
   * A put or a delete.
   *
   * @param value empty to delete the key
   */
  public record Operation(String key, Optional<String> value) {

    public Operation {
      Objects.requireNonNull(key, "an operation needs a key");
    }

    public static Operation put(String key, String value) {
      return new Operation(key, Optional.of(value));
    }

    public static Operation delete(String key) {
      return new Operation(key, Optional.empty());
    }
  }

  public sealed interface WriteReply {}

  /**
   * The write was applied.
   *
   * @param revision one higher than that of the previous write to any key
   */
  public record Written(long revision) implements WriteReply {}

  /**
   * A condition does not hold, so nothing was written.
   *
   * @param present the current entries for the failed conditions, as many as fit into a message
   */
  public record Different(long revision, List<Entry> present) implements WriteReply {}

  /**
   * A key with its value.
   *
   * @param value empty if the key is absent; the numbers are then 0
   */
  public record Entry(
      String key, Optional<String> value, long version, long revision, long lease) {}

  /** Reads one key. */
  public record Get(String key) implements Ask<Entry> {}

  /**
   * Lists the keys with a prefix, in order.
   *
   * @param beginning the prefix
   * @param after the last key of the previous page, or empty for the first page
   * @param most the maximum number of keys; a page has fewer if they do not fit into a message
   */
  public record Browse(String beginning, String after, int most) implements Ask<Page> {}

  /**
   * A page of keys.
   *
   * @param revision the page reflects all writes up to this revision
   */
  public record Page(long revision, List<Entry> entries, boolean more) {}

  /**
   * Waits for writes to the keys with a prefix. One member answers from its own state, so an empty
   * reply does not show that the group has a quorum.
   *
   * @param beginning the prefix
   * @param after the latest revision that the caller knows
   * @param most the number of events after which the reply ends; a revision is never split
   */
  public record Watch(String beginning, long after, int most) implements Awaited<WatchReply> {
    @Override
    public String topic() {
      return Key.topic(beginning);
    }
  }

  static String topic(String key) {
    return "key/" + key;
  }

  public sealed interface WatchReply {}

  /**
   * Writes in the order of their revisions.
   *
   * @param events empty if there were none for 30 seconds
   * @param upTo the revision to continue after
   */
  public record Events(List<Event> events, long upTo) implements WatchReply {}

  /**
   * Some writes after the requested revision are no longer retained, or one of them does not fit
   * into a message. Read the keys again, and watch from that revision.
   *
   * @param oldest the oldest revision that can be delivered
   */
  public record Compacted(long oldest) implements WatchReply {}

  /**
   * A write to one key.
   *
   * @param value empty if the key was deleted or its lease ended
   */
  public record Event(long revision, String key, Optional<String> value) {}
}
