package dev.troupe.clusterjournal.client;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.clusterjournal.protocol.Slices;
import dev.troupe.clusterjournal.protocol.Split.Moved;
import dev.troupe.clusterjournal.protocol.Split.Share;
import java.util.Arrays;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apiguardian.api.API;

/**
 * This node's cache of which group has which slice. A group that has given a slice away redirects
 * to the new one. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class Routes {

  /**
   * @param share the group that replied, and the requested slices that its reply covers
   */
  public record Answered(Share share, Object answer) {}

  private final int initialGroups;
  private final int[] groups = new int[Slices.ALL.size()];

  public Routes(int initialGroups) {
    this.initialGroups = initialGroups;
    Arrays.setAll(groups, slice -> slice / (groups.length / initialGroups));
  }

  /** Returns the initial number of groups. */
  public int initialGroups() {
    return initialGroups;
  }

  /** Sends a request to the first slice's group, about as many of the slices as it has. */
  public CompletionStage<Answered> ask(
      Slices slices, Function<Share, CompletionStage<Object>> ask) {
    Share share = first(slices);
    return ask.apply(share)
        .thenCompose(
            answer -> {
              if (answer instanceof Moved(var elsewhere)) {
                learn(elsewhere);
                return ask(slices, ask);
              }
              return completedStage(new Answered(share, answer));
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

  /** Slices move only to groups with higher numbers, so a stale redirection has no effect. */
  private synchronized void learn(Share share) {
    for (int slice = share.slices().from(); slice <= share.slices().to(); slice++) {
      groups[slice] = Math.max(groups[slice], share.group());
    }
  }
}
