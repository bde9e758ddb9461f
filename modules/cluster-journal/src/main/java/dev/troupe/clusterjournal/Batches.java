package dev.troupe.clusterjournal;

import dev.troupe.clusterjournal.Journal.Answers;
import dev.troupe.clusterjournal.Journal.Change;
import dev.troupe.clusterjournal.Journal.Changes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Changes of one group's things, on their way from this node: what comes while some are under way
 * goes together next. For any thread.
 */
final class Batches {

  private record Waiting(byte[] change, CompletableFuture<Object> answer) {}

  /** Of one batch: what stands between them needs room too, and so do their answers. */
  private static final int MOST_CHANGES = 500;

  private final Function<Changes, CompletionStage<Object>> group;

  /** Of one batch, unless a single change is larger. */
  private final int mostBytes;

  private final Deque<Waiting> waiting = new ArrayDeque<>();
  private boolean isUnderWay;

  Batches(Function<Changes, CompletionStage<Object>> group, int mostBytes) {
    this.group = group;
    this.mostBytes = mostBytes;
  }

  CompletionStage<Object> change(Change change) {
    var one = new Waiting(Journal.FORM.bytes(change), new CompletableFuture<>());
    synchronized (this) {
      waiting.addLast(one);
    }
    send();
    return one.answer();
  }

  private void send() {
    var batch = next();
    if (!batch.isEmpty()) {
      group
          .apply(new Changes(batch.stream().map(Waiting::change).toList()))
          .whenComplete((answers, failure) -> answered(batch, (Answers) answers, failure));
    }
  }

  private synchronized List<Waiting> next() {
    var batch = new ArrayList<Waiting>();
    int bytes = 0;
    while (!isUnderWay
        && !waiting.isEmpty()
        && batch.size() < MOST_CHANGES
        && (batch.isEmpty() || bytes + waiting.getFirst().change().length <= mostBytes)) {
      bytes += waiting.getFirst().change().length;
      batch.add(waiting.removeFirst());
    }
    isUnderWay |= !batch.isEmpty();
    return batch;
  }

  private void answered(List<Waiting> batch, Answers answers, Throwable failure) {
    synchronized (this) {
      isUnderWay = false;
    }
    send();
    for (int i = 0; i < batch.size(); i++) {
      if (failure == null) {
        batch.get(i).answer().complete(Journal.FORM.message(answers.all().get(i)));
      } else {
        batch.get(i).answer().completeExceptionally(failure);
      }
    }
  }
}
