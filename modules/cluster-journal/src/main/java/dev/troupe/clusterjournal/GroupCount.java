package dev.troupe.clusterjournal;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/**
 * Sees to it that a node looks for persistence ids where they are: nothing is asked before it is
 * known with how many groups the journal was begun. For any thread.
 */
final class GroupCount {

  /** How the groups are asked. */
  interface Groups {

    /** With how many the group was begun; 0: not yet. */
    CompletionStage<Integer> begunWith(int group);

    /** Fails where it was begun with another number. */
    CompletionStage<Object> begin(int group, int count);
  }

  private final int count;
  private final Groups groups;

  /** Null: nobody has asked yet. */
  private CompletableFuture<Routes> known;

  /**
   * @param count by this node's settings
   */
  GroupCount(int count, Groups groups) {
    this.count = count;
    this.groups = groups;
  }

  static String fault(int has, int count) {
    return "this journal has had troupe.cluster-journal.groups = %d, and not %d: events would not be found. Set the highest number that it has had; to have fewer groups, restore a backup of it into a new cluster (JournalBackup)"
        .formatted(has, count);
  }

  synchronized CompletionStage<Routes> routes() {
    if (known == null || known.isCompletedExceptionally()) {
      known = begunWith().thenApply(this::routes);
    }
    return known;
  }

  private Routes routes(int begunWith) {
    if (begunWith > count) {
      throw new IllegalStateException(fault(begunWith, count));
    }
    return new Routes(begunWith);
  }

  /** Any group that was begun knows it. That the journal is new, only all together know. */
  private CompletableFuture<Integer> begunWith() {
    var first = new CompletableFuture<Integer>();
    var all = new CompletableFuture<?>[count];
    for (int group = 0; group < count; group++) {
      all[group] =
          begunWith(group).thenApply(it -> it != 0 && first.complete(it)).toCompletableFuture();
    }
    CompletableFuture.allOf(all)
        .thenCompose(any -> first.isDone() ? first : begin())
        .handle(
            (it, failure) ->
                failure == null ? first.complete(it) : first.completeExceptionally(failure));
    return first;
  }

  private CompletionStage<Integer> begunWith(int group) {
    return groups
        .begunWith(group)
        .exceptionally(
            failure -> {
              if (JournalGroups.isOlderBuild(failure)) {
                return count; // an older build leads, which does not tell
              }
              throw new CompletionException(JournalGroups.cause(failure));
            });
  }

  /** The first group decides between nodes that differ. */
  private CompletionStage<Integer> begin() {
    CompletionStage<Object> begun = CompletableFuture.completedStage(null);
    for (int i = 0; i < count; i++) {
      int group = i;
      begun = begun.thenCompose(any -> groups.begin(group, count));
    }
    return begun.thenApply(any -> count);
  }
}
