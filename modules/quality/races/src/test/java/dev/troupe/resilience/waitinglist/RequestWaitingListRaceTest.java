package dev.troupe.resilience.waitinglist;

import static dev.troupe.races.Races.expect;
import static dev.troupe.races.Races.explore;
import static dev.troupe.races.Races.inParallel;

import dev.troupe.races.FakeNode;
import dev.troupe.races.FakeSystem;
import dev.troupe.resilience.deadline.Deadline;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class RequestWaitingListRaceTest {

  private static final Deadline DEADLINE = Deadline.in(() -> 0, Duration.ofSeconds(10));

  private record Pong(RequestId request) implements Reply {}

  @Test
  void replyAtTheTimeoutRemovesTheRequestOnce() {
    explore(
        () -> {
          var system = FakeSystem.create();
          var list = new RequestWaitingList<Pong>("bank", 1, system, FakeNode.SILENT);
          var id = new AtomicReference<RequestId>();
          list.ask(DEADLINE, id::set);
          return inParallel(() -> list.answered(new Pong(id.get())), system::fireTimers)
              .then(() -> expect("waiting requests", list.size(), 0));
        });
  }

  @Test
  void rejectedRequestTakesNoCapacity() {
    explore(
        () -> {
          var system = FakeSystem.create();
          var list = new RequestWaitingList<Pong>("bank", 1, system, FakeNode.SILENT);
          var id = new AtomicReference<RequestId>();
          list.ask(DEADLINE, id::set);
          return inParallel(
                  () -> list.ask(DEADLINE, request -> {}),
                  () -> {
                    list.answered(new Pong(id.get()));
                    list.ask(DEADLINE, request -> {});
                  })
              .then(() -> expect("waiting requests", list.size(), 1));
        });
  }
}
