package dev.troupe.clusterjournal;

import dev.troupe.clusterjournal.client.Routes;
import dev.troupe.clusterjournal.client.Routes.Answered;
import dev.troupe.clusterjournal.protocol.GroupRequests;
import dev.troupe.clusterjournal.protocol.Journal.Change;
import dev.troupe.clusterjournal.protocol.Journal.OfId;
import dev.troupe.clusterjournal.protocol.Journal.Query;
import dev.troupe.clusterjournal.protocol.Slices;
import dev.troupe.clusterjournal.protocol.Split.NotYet;
import dev.troupe.clusterjournal.protocol.Split.ReadStanding;
import dev.troupe.clusterjournal.protocol.Split.Share;
import dev.troupe.clusterjournal.protocol.Split.Standing;
import dev.troupe.clusterjournal.protocol.Split.Taking;
import dev.troupe.clusterjournal.replica.Splitter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Groups without logs that split from one into four. Requests are delayed, duplicated and lost, and
 * several splitters drive the same split.
 */
final class Splitting implements GroupRequests {

  private static final int WANTED = 4;
  static final int PARCEL_BYTES = 1500;

  final List<OneGroup> groups = new ArrayList<>();
  private final Random random;
  private final List<Runnable> inProgress = new ArrayList<>();
  private final List<Runnable> past = new ArrayList<>();

  Splitting(Path folder, Random random) throws IOException {
    this.random = random;
    for (int i = 0; i < WANTED; i++) {
      groups.add(new OneGroup(folder.resolve("group-" + i)));
    }
  }

  @Override
  public CompletionStage<Object> change(int group, Change change) {
    past.add(() -> groups.get(group).change(change));
    return later(() -> groups.get(group).change(change));
  }

  @Override
  public CompletionStage<Object> read(int group, long after, Query question) {
    return later(() -> groups.get(group).ask(question));
  }

  private CompletionStage<Object> later(Supplier<Object> answer) {
    return CompletableFuture.supplyAsync(answer, inProgress::add);
  }

  /** Runs one random step. */
  void step() {
    int draw = random.nextInt(40);
    if (draw == 0 || inProgress.isEmpty()) {
      var splitter = new Splitter(this, random.nextInt(WANTED), WANTED, PARCEL_BYTES);
      goOn(splitter, splitter.begin());
    } else if (draw < 5 && !past.isEmpty()) {
      past.get(random.nextInt(past.size())).run();
    } else {
      Runnable next = inProgress.remove(random.nextInt(inProgress.size()));
      if (draw != 5) {
        next.run();
      }
    }
  }

  private static void goOn(Splitter splitter, CompletionStage<Optional<Taking>> step) {
    step.thenAccept(taking -> taking.ifPresent(it -> goOn(splitter, splitter.step(it))));
  }

  /** Runs the first group's due splits without faults. */
  void lead(int wanted) {
    var splitter = new Splitter(this, 0, wanted, PARCEL_BYTES);
    goOn(splitter, splitter.begin());
    settle();
  }

  /** Completes all pending requests. */
  void settle() {
    while (!inProgress.isEmpty()) {
      inProgress.removeFirst().run();
    }
  }

  boolean hasEnded() {
    return groups.stream()
            .mapToInt(it -> ((Standing) it.ask(new ReadStanding())).given().size())
            .sum()
        == WANTED - 1;
  }

  /** Sends a request as a node does that knows of no split. */
  Answered ask(Slices slices, Function<Slices, ?> what) {
    return new Routes(1)
        .ask(slices, share -> CompletableFuture.completedStage(served(share, what)))
        .toCompletableFuture()
        .join();
  }

  private Object served(Share share, Function<Slices, ?> what) {
    for (int i = 0; i < 100_000; i++) {
      Object answer = groups.get(share.group()).answer(what.apply(share.slices()));
      if (!(answer instanceof NotYet)) {
        return answer;
      }
      step();
    }
    throw new AssertionError(share + " is never served");
  }

  Object ask(OfId what) {
    return ask(what.slices(), same -> what).answer();
  }
}
