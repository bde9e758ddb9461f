package dev.troupe.clusterjournal.client;

import static dev.troupe.races.Races.expect;
import static dev.troupe.races.Races.explore;
import static dev.troupe.races.Races.inParallel;

import dev.troupe.races.Races.Action;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class JournalClientRaceTest {

  @Test
  void oneBatchIsInFlightAndNoChangeIsLost() {
    explore(
        () -> {
          var sent = new AtomicInteger();
          var proposals = new AtomicInteger();
          var reply = new CompletableFuture<Object>();
          Batches.Group group =
              batch -> {
                proposals.incrementAndGet();
                sent.addAndGet(batch.get().all().size());
                return reply;
              };
          var batches = new Batches(group, 100, () -> 0, Duration.ofSeconds(1), Runnable::run);
          Action change = () -> batches.change(new byte[1], () -> false);
          return inParallel(change, change)
              .then(
                  () -> {
                    expect("batches in flight", proposals.get(), 1);
                    reply.cancel(false);
                    expect("changes sent", sent.get(), 2);
                  });
        });
  }

  @Test
  void claimAwaitsBothAWriteAndAConcurrentSnapshot() {
    explore(
        () -> {
          var grant = CompletableFuture.completedFuture(new ActorClaim.Grant(1, 0, null));
          var claim =
              new ActorClaim(
                  "cart", (id, isWithdrawn) -> grant, CompletableFuture.completedFuture(null));
          claim.beforeEvents();
          var write = new CompletableFuture<String>();
          return inParallel(
                  () -> claim.save(1, writer -> CompletableFuture.completedFuture("saved")),
                  () -> claim.write(2, writer -> write))
              .then(
                  () -> {
                    expect("completed before the write", claim.completed().isDone(), false);
                    write.complete("written");
                    expect("completed after the write", claim.completed().isDone(), true);
                  });
        });
  }

  @Test
  void concurrentRequestsShareOneBootstrap() {
    explore(
        () -> {
          var groups = new EmptyGroups(new AtomicInteger());
          var count = new GroupCount(() -> 1, groups);
          return inParallel(count::routes, count::routes)
              .then(() -> expect("bootstraps", groups.bootstraps().get(), 1));
        });
  }

  private record EmptyGroups(AtomicInteger bootstraps) implements GroupCount.Groups {
    @Override
    public CompletionStage<Integer> initialGroups(int group) {
      return CompletableFuture.completedFuture(0);
    }

    @Override
    public CompletionStage<?> identify(int count) {
      return CompletableFuture.completedFuture(bootstraps.incrementAndGet());
    }

    @Override
    public CompletionStage<Object> begin(int group, int count) {
      return new CompletableFuture<>();
    }
  }
}
