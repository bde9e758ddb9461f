package dev.troupe.clusterjournal.admin;

import dev.troupe.clusterjournal.protocol.Slices;
import dev.troupe.clusterjournal.protocol.Split.Begin;
import dev.troupe.clusterjournal.protocol.Split.End;
import dev.troupe.clusterjournal.protocol.Split.Share;
import dev.troupe.clusterjournal.protocol.Split.Standing;
import dev.troupe.clusterjournal.protocol.Split.Step;
import dev.troupe.clusterjournal.protocol.Split.Taking;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * What some groups know of their splits. The survivors of a lost quorum may have missed steps that
 * the other side of a split has seen.
 *
 * @param standings by group
 */
@API(status = API.Status.INTERNAL)
public record SplitHistory(SortedMap<Integer, Standing> standings) {

  /** Returns the steps that make a group give up the slices that others have received from it. */
  public List<Step> completedBy(int giver) {
    return takenFrom(giver)
        .filter(Taking::whole)
        .flatMap(it -> Stream.<Step>of(new Begin(it.share()), new End(it.share())))
        .toList();
  }

  /**
   * Returns a share that is partly copied from a group, perhaps with writes that the group lost.
   */
  public Optional<Share> inProgressFrom(int giver) {
    return takenFrom(giver)
        .filter(it -> !it.whole() && it.parcels() > 0)
        .map(Taking::share)
        .findFirst();
  }

  /** Returns a share that one group has given up, although its new group lacks a part of it. */
  public Optional<Share> lost() {
    return standings.values().stream()
        .flatMap(it -> it.given().stream())
        .filter(
            share ->
                standings
                    .getOrDefault(share.group(), Standing.NONE)
                    .taking()
                    .filter(Taking::whole)
                    .isEmpty())
        .findFirst();
  }

  private Stream<Taking> takenFrom(int giver) {
    return standings.values().stream()
        .flatMap(it -> it.taking().stream())
        .filter(it -> giverOf(it.share()) == giver);
  }

  /** With n groups, group g gives the upper half of its slices to group g + n. */
  private static int giverOf(Share share) {
    return share.group() - Slices.ALL.size() / (2 * share.slices().size());
  }
}
