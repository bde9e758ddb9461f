package dev.troupe.clusterjournal.operations;

import dev.troupe.clusterjournal.protocol.Admin;
import dev.troupe.clusterjournal.protocol.Journal.ConsumerOffset;
import dev.troupe.clusterjournal.protocol.Journal.Kind;
import dev.troupe.clusterjournal.protocol.Journal.Ordered;
import dev.troupe.clusterjournal.protocol.Journal.Wanted;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import dev.troupe.clusterjournal.runtime.OrderedStreams;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.journal.EventCodec;
import dev.troupe.journal.query.ConsumerDescription;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/** Measures what waits for each outbox and view, from the offsets in the journal. Thread-safe. */
final class ConsumerGauges {

  /** Bounds one round. The next continues the count, unless the consumer has moved. */
  private static final int MAX_EVENTS = 2_000;

  /**
   * The events after a consumer's offset.
   *
   * @param through the position up to which they are counted
   * @param oldest the time of the first, in epoch milliseconds
   */
  private record Unread(long events, long through, long oldest) {}

  private record Measured(ConsumerOffset consumer, Unread unread) {
    ConsumerDescription description() {
      return consumer.description().orElseThrow();
    }
  }

  private final ActorSystem<?> system;
  private final JournalRuntime groups;
  private final Monitoring monitoring;
  private final OrderedStreams streams;
  private final EventCodec codec;
  private final Map<String, Measured> published = new TreeMap<>();
  private boolean isLeader;
  private boolean isCounting;

  ConsumerGauges(ActorSystem<?> system, JournalRuntime groups) {
    this.system = system;
    this.groups = groups;
    this.monitoring = Monitoring.get(system);
    this.streams = new OrderedStreams(system, Duration.ofSeconds(1));
    this.codec = new EventCodec((ExtendedActorSystem) system.classicSystem());
  }

  /** Starts a round on the leader of group 0, and unsets the gauges on any other node. */
  synchronized void update(boolean leads) {
    isLeader = leads;
    if (!leads) {
      publish(List.of());
    } else if (!isCounting) {
      isCounting = true;
      Source.completionStage(groups.read(0, new Admin.ReadCatalog()))
          .mapConcat(it -> ((Admin.Catalog) it).consumers())
          .filter(it -> it.description().isPresent() && it.position() != ConsumerOffset.EVICTED)
          .mapAsync(1, this::count)
          .runWith(Sink.<Measured>seq(), system)
          .whenComplete((all, failure) -> counted(Optional.ofNullable(all)));
    }
  }

  /** After a failed read the earlier count stays, so that no alert is resolved. */
  private synchronized CompletionStage<Measured> count(ConsumerOffset consumer) {
    Optional<Measured> earlier = Optional.ofNullable(published.get(consumer.name()));
    Unread known =
        earlier
            .filter(it -> it.consumer.equals(consumer))
            .map(Measured::unread)
            .orElse(new Unread(0, consumer.position(), Long.MAX_VALUE));
    var wanted = Wanted.tagged(consumer.description().orElseThrow().tag());
    return streams
        .select(Kind.EVENTS, wanted, Offset.sequence(known.through), false)
        .take(MAX_EVENTS)
        .runFold(known, this::plus, system)
        .thenApply(unread -> new Measured(consumer, unread))
        .exceptionally(failure -> earlier.orElse(new Measured(consumer, known)));
  }

  private Unread plus(Unread before, Ordered event) {
    long oldest =
        before.events > 0
            ? before.oldest
            : codec.decodeOfAnyBuild(event.id(), event.number(), event.bytes()).timestamp();
    return new Unread(before.events + 1, event.position(), oldest);
  }

  private synchronized void counted(Optional<List<Measured>> all) {
    isCounting = false;
    all.filter(any -> isLeader).ifPresent(this::publish);
  }

  private void publish(List<Measured> all) {
    all.forEach(it -> published.remove(it.consumer.name()));
    published.values().forEach(gone -> measure(gone, Double.NaN, Double.NaN, Double.NaN));
    published.clear();
    long now = groups.node().wall().now().toEpochMilli();
    for (Measured it : all) {
      published.put(it.consumer.name(), it);
      ConsumerDescription stored = it.description();
      long oldest =
          Math.min(it.unread.oldest, stored.retriesSince() == 0 ? now : stored.retriesSince());
      measure(
          it,
          it.unread.events + stored.held(),
          Math.max(0, now - oldest) / 1_000,
          stored.deadLetters());
    }
  }

  private void measure(Measured it, Number backlog, Number lag, Number deadLetters) {
    monitoring.measure(
        "consumer-status",
        "kind",
        it.description().kind(),
        "name",
        it.description().name(),
        "consumer",
        it.consumer.name(),
        "backlog",
        backlog,
        "lag",
        lag,
        "dead",
        deadLetters);
  }
}
