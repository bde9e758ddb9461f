package dev.troupe.core.extension;

import dev.troupe.core.actor.PerSystem;
import dev.troupe.text.Texts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/** The stored data that this node needs and cannot read, for the journal's status. Thread-safe. */
@API(status = API.Status.INTERNAL)
public final class UnreadableData {
  private static final PerSystem<UnreadableData> INSTANCE = new PerSystem<>(UnreadableData::new);
  private static final PerSystem<UnreadableData> OMITTED = new PerSystem<>(UnreadableData::new);
  private static final Duration TTL = Duration.ofSeconds(15);
  private static final int MAX_LISTED = 10;
  private static final int MAX_LENGTH = 800;

  private record Report(String text, long at) {}

  private final ActorSystem<?> system;
  private final Map<String, Report> reports = new ConcurrentSkipListMap<>();
  private final Map<Long, Supplier<Optional<String>>> sources = new ConcurrentSkipListMap<>();
  private final AtomicLong lastSource = new AtomicLong();

  private UnreadableData(ActorSystem<?> system) {
    this.system = system;
  }

  public static UnreadableData of(ActorSystem<?> system) {
    return INSTANCE.in(system);
  }

  /** Returns the data that readers leave out because it has another type, which may be intended. */
  public static UnreadableData omitted(ActorSystem<?> system) {
    return OMITTED.in(system);
  }

  /**
   * Reports data for 15 seconds. Its reader repeats this with each retry, so the report ends also
   * if the item is discarded, or moves to another node.
   *
   * @param subject follows "cannot read"; it names no single item, so that the subjects are few
   */
  public void report(String subject, String reason) {
    reports.put(subject, new Report(subject + ": " + reason, now()));
  }

  /**
   * Adds a reader that does not retry.
   *
   * @param source returns the subject with its reason, if any; called on any thread
   * @return removes it
   */
  public Runnable register(Supplier<Optional<String>> source) {
    long id = lastSource.incrementAndGet();
    sources.put(id, source);
    return () -> sources.remove(id);
  }

  /** Returns the first few subjects with their reasons. */
  public List<String> list() {
    reports.values().removeIf(it -> now() - it.at() > TTL.toNanos());
    return Stream.concat(
            reports.values().stream().map(Report::text),
            sources.values().stream().flatMap(it -> it.get().stream()))
        .distinct()
        .limit(MAX_LISTED)
        .map(it -> Texts.cut(it, MAX_LENGTH))
        .toList();
  }

  private long now() {
    return Troupe.get(system).node().monotonic().nanos();
  }
}
