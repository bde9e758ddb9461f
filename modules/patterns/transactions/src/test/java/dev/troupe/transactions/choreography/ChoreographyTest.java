package dev.troupe.transactions.choreography;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.choreography.Participation.Noted;
import dev.troupe.transactions.choreography.Participation.PendingRequest;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Known;
import dev.troupe.transactions.saga.Participant.Done;
import dev.troupe.transactions.saga.Participant.Refused;
import dev.troupe.transactions.saga.SagaStatus;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ChoreographyTest {

  private static final RequestKey SAGA = new RequestKey("ada", 1);
  private static final DomainEvent PLACED =
      DomainEvent.in(ChoreographedShop.ORDER, SAGA, "placed", Facts.of("item", "rope"), "", 0);

  /** Models the events in flight between each pair of nodes, in order, and the requests made. */
  private static final class Model {
    final SplittableRandom random;
    final TreeMap<String, Participation> services = new TreeMap<>();
    final TreeMap<String, Deque<DomainEvent>> ways = new TreeMap<>();
    final List<String> done = new ArrayList<>();
    final TreeSet<String> seen = new TreeSet<>();

    /** The actions that were performed and not compensated. */
    final TreeSet<String> isInEffect = new TreeSet<>();

    Model(long seed) {
      random = new SplittableRandom(seed);
      for (String name : ChoreographedShop.SERVICES) {
        services.put(name, new Participation(Versions.of(ChoreographedShop.ORDER), name, "epoch"));
      }
    }

    void tell(String from, DomainEvent event) {
      for (String to : List.of("stock", "payments", "shipping", "view")) {
        if (!to.equals(from)) {
          ways.computeIfAbsent(from + ">" + to, way -> new ArrayDeque<>()).add(event);
        }
      }
    }

    /** Delivers one event in flight. A participant that gets a request replies at once. */
    boolean step() {
      var open = ways.keySet().stream().filter(way -> !ways.get(way).isEmpty()).toList();
      if (open.isEmpty()) {
        return false;
      }
      String way = open.get(random.nextInt(open.size()));
      String to = way.substring(way.indexOf('>') + 1);
      DomainEvent event = ways.get(way).remove();
      if (to.equals("view")) {
        assertThat(ChoreographedShop.ORDER.status(seen).ended())
            .as("%s after the end", event)
            .isFalse();
        seen.add(event.what());
      } else {
        note(to, services.get(to).received(event));
      }
      return true;
    }

    private void note(String name, Noted noted) {
      services.get(name).apply(noted);
      for (PendingRequest begun : noted.begun()) {
        done.add(begun.what());
        assertThat(begun.facts()).isEqualTo(PLACED.facts());
        var key = new RequestKey(name, begun.number());
        boolean undoes = begun.what().startsWith("un");
        boolean refused = !undoes && (done.contains("un" + begun.what()) || random.nextInt(4) == 0);
        if (undoes) {
          isInEffect.remove(begun.what().substring(2));
        } else if (!refused) {
          isInEffect.add(begun.what());
        }
        var reply = refused ? new Refused(key, "no") : new Done(key, Facts.NONE);
        var next = services.get(name).answered(reply, 0);
        tell(name, next.orElseThrow().event());
        note(name, next.get());
      }
    }
  }

  /** Also checks that the owner sees no outcome before the last event. */
  @Tag("slow")
  @Test
  void sagaCompletesOrCompensatesInAnyEventOrder() {
    var ends = new TreeSet<SagaStatus>();
    for (long seed = 0; seed < 2_000; seed++) {
      var troupe = new Model(seed);
      troupe.tell("view", PLACED);
      troupe.seen.add("placed");
      while (troupe.step()) {}
      assertThat(troupe.done).as("seed %d", seed).doesNotHaveDuplicates();
      SagaStatus end = ChoreographedShop.ORDER.status(troupe.seen);
      assertThat(end.ended()).as("seed %d: %s", seed, troupe.seen).isTrue();
      assertThat(troupe.isInEffect)
          .as("seed %d: %s", seed, troupe.done)
          .hasSize(end == SagaStatus.COMPLETED ? 4 : 0);
      assertThat(troupe.services.values()).allMatch(service -> service.unfinished().isEmpty());
      ends.add(end);
    }
    assertThat(ends).containsExactly(SagaStatus.COMPLETED, SagaStatus.COMPENSATED);
  }

  @Test
  void invalidChoreographyIsRejected() {
    var order = Choreography.named("order", "placed");
    assertThatThrownBy(() -> order.when("payed")).hasMessageContaining("unknown event 'payed'");
    var more = order.when("placed").then("stock", "reserve", Known::facts, "reserved", "sold-out");
    assertThatThrownBy(
            () -> more.when("reserved").then("shop", "reserve", Known::facts, "again", "never"))
        .hasMessageContaining("'reserve' already has a reaction");
    assertThatThrownBy(
            () -> more.when("reserved").then("shop", "ship", Known::facts, "reserved", "lost"))
        .hasMessageContaining("'reserved' is blank or already used");
    assertThatThrownBy(() -> more.when("sold-out").undo("charge", "refund", "refunded"))
        .hasMessageContaining("unknown action 'charge'");
  }
}
