package dev.troupe.clusterjournal;

import dev.troupe.clusterjournal.Split.Moved;
import dev.troupe.clusterjournal.Split.Share;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Which group has a slice, as far as this node has heard. One that has it no more says who does.
 * For any thread.
 */
final class Routes {

  /**
   * @param share those of the slices asked for that the answer is about, and who has given it
   */
  record Answered(Share share, Object answer) {}

  private final int begunWith;
  private final int[] groups = new int[Slices.ALL.size()];

  Routes(int begunWith) {
    this.begunWith = begunWith;
    Arrays.setAll(groups, slice -> slice / (groups.length / begunWith));
  }

  /** With how many groups the journal was. */
  int begunWith() {
    return begunWith;
  }

  /** Asks the group that has the first of these slices, about as many of them as it has. */
  CompletionStage<Answered> ask(Slices slices, Function<Share, CompletionStage<Object>> ask) {
    Share share = first(slices);
    return ask.apply(share)
        .thenCompose(
            answer -> {
              if (answer instanceof Moved(var elsewhere)) {
                learn(elsewhere);
                return ask(slices, ask);
              }
              return CompletableFuture.completedStage(new Answered(share, answer));
            });
  }

  private synchronized Share first(Slices slices) {
    int group = groups[slices.from()];
    int to = slices.from();
    while (to < slices.to() && groups[to + 1] == group) {
      to++;
    }
    return new Share(group, new Slices(slices.from(), to));
  }

  /** Slices only ever go to groups with higher numbers: old news changes nothing. */
  private synchronized void learn(Share share) {
    for (int slice = share.slices().from(); slice <= share.slices().to(); slice++) {
      groups[slice] = Math.max(groups[slice], share.group());
    }
  }
}
