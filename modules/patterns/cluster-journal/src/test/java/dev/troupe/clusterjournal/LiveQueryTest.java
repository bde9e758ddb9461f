package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How soon live queries on a node without replicas get new events, in simulated time. */
@Tag("slow")
@Tag("sweep")
class LiveQueryTest {

  /** Of different groups. */
  private static final String LOW = "Cart|low";

  private static final String HIGH = "Cart|high";

  /** Two fsyncs and about ten round trips, from the command to the reader. */
  private static final Duration PUSHED = Duration.ofMillis(50);

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  private final Map<String, ActorRef<Notes.Add>> writers = new TreeMap<>();
  private final Map<String, Duration> sentAt = new TreeMap<>();
  private final List<Duration> delays = new ArrayList<>();
  private final Map<String, Integer> messages = new TreeMap<>();
  private Simulation sim;
  private SimulatedJournal journal;

  private Simulation start(long seed) {
    sim =
        SimulatedJournal.builder(seed, 0, node -> {})
            .config("troupe.cluster-journal.groups = 2")
            .config("troupe.cluster-read-journal.poll-interval = " + POLL_INTERVAL.toMillis())
            .start();
    journal = new SimulatedJournal(sim);
    journal.awaitHealth(2, Duration.ofMinutes(1));
    sim.node("n1")
        .call(
            "start writers",
            system ->
                List.of(LOW, HIGH)
                    .forEach(
                        id ->
                            writers.put(
                                id,
                                system.systemActorOf(
                                    new Notes(id), "notes-" + writers.size(), Props.empty()))));
    sim.runFor(Duration.ofSeconds(2));
    sim.network()
        .observe(
            (from, to, what) -> {
              messages.merge(what.replaceAll(".*[.$]", ""), 1, Integer::sum);
              return () -> {};
            });
    return sim;
  }

  private List<Object> follow(Function<ClusterReadJournal, Source<Object, NotUsed>> query) {
    var found = new ArrayList<>();
    sim.node("app")
        .call(
            "follow",
            system ->
                query
                    .apply(
                        PersistenceQuery.get(system)
                            .getReadJournalFor(
                                ClusterReadJournal.class, ClusterReadJournal.IDENTIFIER))
                    .runForeach(
                        event -> {
                          found.add(event);
                          delays.add(sim.time().minus(sentAt.get((String) event)));
                        },
                        system));
    return found;
  }

  private List<Object> followTag(String tag) {
    return follow(it -> it.eventsByTag(tag, Offset.noOffset()).map(EventEnvelope::event));
  }

  private List<Object> followId(String id) {
    return follow(it -> it.eventsByPersistenceId(id, 0, Long.MAX_VALUE).map(EventEnvelope::event));
  }

  private List<Object> followSlices(String type, int from, int to) {
    return follow(it -> it.eventsBySlices(type, from, to, Offset.noOffset()).map(e -> e.event()));
  }

  private void write(String id, String text) {
    sentAt.put(text, sim.time());
    sim.node("n1")
        .call(
            "write",
            system -> writers.get(id).tell(new Notes.Add(List.of(text), system.ignoreRef())));
  }

  /** The second write of a pair often falls between a reader's query and its watch. */
  @SimulationTest(seeds = 2)
  void readersAreWokenLongBeforeTheirNextPoll(long seed) {
    try (var sim = start(seed)) {
      var byTag = followTag("fruit");
      var byId = followId(LOW);
      var bySlices = followSlices("Cart", 512, 1023);
      sim.runFor(Duration.ofSeconds(1));
      var random = new Random(seed);
      for (int i = 0; i < 18; i++) {
        String id = i % 2 == 0 ? LOW : HIGH;
        write(id, "first " + i);
        sim.runFor(Duration.ofNanos(random.nextLong(8_000_000)));
        write(id, "second " + i);
        sim.runFor(Duration.ofMillis(150));
      }
      assertThat(byTag).hasSize(36).doesNotHaveDuplicates();
      assertThat(byId).hasSize(18).isSubsetOf(byTag);
      assertThat(bySlices).hasSize(18).doesNotContainAnyElementsOf(byId);
      assertThat(delays).allMatch(it -> it.compareTo(PUSHED) < 0);
    }
  }

  @SimulationTest(seeds = 2)
  void writesSendNothingToIdleReaders(long seed) {
    try (var sim = start(seed)) {
      for (int i = 0; i < 10; i++) {
        followTag("tag " + i);
        followId("Cart|" + i);
        followSlices("Order", 0, 511);
      }
      followSlices("Cart", 512, 1023);
      sim.runFor(Duration.ofSeconds(1));
      assertThat(messages.get("Watch")).as("one per replica and topic").isEqualTo(3 * 32);
      for (int i = 0; i < 10; i++) {
        write(LOW, "apple " + i);
        sim.runFor(POLL_INTERVAL.dividedBy(4));
      }
      assertThat(messages).containsEntry("Watch", 3 * 32).doesNotContainKey("Wake");
    }
  }

  @Test
  void replicaThatMissedAnErasureDoesNotKeepWakingAReader() {
    try (var sim = start(1)) {
      write(LOW, "apple");
      sim.runFor(Duration.ofSeconds(1));
      var stale = journal.follower().id();
      var others = Stream.of("n1", "n2", "n3").map(NodeId::new).filter(it -> !it.equals(stale));
      sim.network().partition(List.of(stale), others.toList());
      journal.await("app", on -> JournalAdmin.get(on).maintenance().erase(LOW));
      var found = followId(LOW);
      sim.runFor(POLL_INTERVAL);
      assertThat(found).isEmpty();
      assertThat(messages.get("Wake")).isBetween(1, 10);
    }
  }

  @SimulationTest(seeds = 2)
  void watchSurvivesAChangeOfLeaderAndALostWakeUpCostsOnePoll(long seed) {
    try (var sim = start(seed)) {
      var found = followId(LOW);
      sim.runFor(Duration.ofSeconds(1));
      journal.transferLeadership(journal.follower().id().name());
      write(LOW, "after the transfer");
      sim.eventually(PUSHED, "the reader is woken", () -> found.size() == 1);
      sim.runFor(PUSHED);

      journal.isolate(sim.node("app"));
      write(LOW, "during the partition");
      sim.runFor(Duration.ofMillis(500));
      sim.network().healAll();
      sim.eventually(POLL_INTERVAL, "the reader polls", () -> found.size() == 2);
    }
  }
}
