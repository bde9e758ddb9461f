package dev.troupe.clusterjournal.client;

import dev.troupe.clusterjournal.protocol.Stages;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntSupplier;
import org.apiguardian.api.API;

/**
 * Finds out how many groups the journal was bootstrapped with. No request is routed before that is
 * known, because it would look for an id in the wrong group. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class GroupCount {

  /** Sends requests to the groups. */
  public interface Groups {

    /** Returns the initial number of groups that this group has recorded, or 0 if none yet. */
    CompletionStage<Integer> initialGroups(int group);

    /** Gives a new journal its identity, and its groups their first position. Idempotent. */
    CompletionStage<?> identify(int count);

    /** Records the initial number of groups. Fails if the group has recorded another. */
    CompletionStage<Object> begin(int group, int count);
  }

  private final IntSupplier expected;
  private final Groups groups;

  /** Null until the first request. */
  private CompletableFuture<Routes> known;

  /**
   * @param expected the number of groups that this node knows of; it can rise
   */
  public GroupCount(IntSupplier expected, Groups groups) {
    this.expected = expected;
    this.groups = groups;
  }

  public synchronized CompletionStage<Routes> routes() {
    if (known == null || known.isCompletedExceptionally()) {
      known = initialGroups().thenApply(Routes::new);
    }
    return known;
  }

  /** One group that has recorded the number suffices. The journal is new only if none has. */
  private CompletableFuture<Integer> initialGroups() {
    int count = expected.getAsInt();
    var first = new CompletableFuture<Integer>();
    Stages.all(
            Stages.range(count),
            group -> groups.initialGroups(group).thenApply(it -> it != 0 && first.complete(it)))
        .thenCompose(any -> first.isDone() ? first : begin(count))
        .handle(
            (it, failure) ->
                failure == null ? first.complete(it) : first.completeExceptionally(failure));
    return first;
  }

  /** If the settings of nodes differ, the first to write to group 0 wins. */
  private CompletionStage<Integer> begin(int count) {
    if (expected.getAsInt() > count) {
      return initialGroups(); // a group that was not asked may have data
    }
    return groups
        .identify(count)
        .thenCompose(any -> Stages.inTurn(count, group -> groups.begin(group, count)))
        .thenApply(any -> count);
  }
}
