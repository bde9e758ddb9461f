package dev.troupe.clusterjournal;

import dev.troupe.clusterjournal.Journal.Change;
import dev.troupe.clusterjournal.Journal.GroupsBegun;
import dev.troupe.clusterjournal.Journal.Question;
import dev.troupe.clusterjournal.Journal.ReadGroups;
import dev.troupe.clusterjournal.Split.Begin;
import dev.troupe.clusterjournal.Split.End;
import dev.troupe.clusterjournal.Split.Expect;
import dev.troupe.clusterjournal.Split.Giving;
import dev.troupe.clusterjournal.Split.Parcel;
import dev.troupe.clusterjournal.Split.ReadParcel;
import dev.troupe.clusterjournal.Split.ReadStanding;
import dev.troupe.clusterjournal.Split.Seal;
import dev.troupe.clusterjournal.Split.Share;
import dev.troupe.clusterjournal.Split.Standing;
import dev.troupe.clusterjournal.Split.Step;
import dev.troupe.clusterjournal.Split.Take;
import dev.troupe.clusterjournal.Split.Taking;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Drives the steps of a group's {@link Split}s. It is stateless: the groups record the progress, so
 * any node can continue a split.
 *
 * @param wanted the number of groups in this node's settings
 */
record Splitter(Groups groups, int group, int wanted, int parcelBytes) {

  /** Sends requests to the groups. */
  interface Groups {
    CompletionStage<Object> change(int group, Change change);

    /**
     * @param after as in {@link GroupClient.Ask}
     */
    CompletionStage<Object> read(int group, long after, Question question);
  }

  /** Starts or resumes a split if one is due, and returns its progress. */
  CompletionStage<Optional<Taking>> begin() {
    return groups
        .read(group, GroupClient.Ask.ANYTHING, new ReadGroups())
        .thenApply(answer -> ((GroupsBegun) answer).count())
        .thenCompose(initialGroups -> initialGroups == 0 ? none() : begin(initialGroups));
  }

  private CompletionStage<Optional<Taking>> begin(int initialGroups) {
    return groups
        .read(group, GroupClient.Ask.ANYTHING, new ReadStanding())
        .thenApply(standing -> due((Standing) standing, initialGroups))
        .thenCompose(share -> share.isEmpty() ? none() : begin(share.get(), initialGroups));
  }

  private CompletionStage<Optional<Taking>> begin(Share share, int initialGroups) {
    return take(share, new Expect(share, initialGroups))
        .thenCompose(taking -> give(new Begin(share), taking));
  }

  /** With n groups, group g gives the upper half of its slices to group g + n. */
  private Optional<Share> due(Standing standing, int initialGroups) {
    if (standing.giving().isPresent()) {
      return standing.giving().map(Giving::share);
    }
    Optional<Slices> atFirst =
        group < initialGroups
            ? Optional.of(Slices.ofGroup(group, initialGroups))
            : standing.taking().filter(Taking::whole).map(it -> it.share().slices());
    return atFirst.flatMap(
        slices -> {
          int size = slices.size() >> standing.given().size();
          int count = Slices.ALL.size() / size;
          var upper = new Slices(slices.from() + size / 2, slices.from() + size - 1);
          return count < wanted ? Optional.of(new Share(group + count, upper)) : Optional.empty();
        });
  }

  /** Copies one parcel. Returns the progress, or empty once the split has ended. */
  CompletionStage<Optional<Taking>> step(Taking taking) {
    Share share = taking.share();
    if (taking.whole()) {
      return give(new End(share), Optional.empty());
    }
    return groups
        .read(group, GroupClient.Ask.EVERYTHING, new ReadParcel(share, taking.next(), parcelBytes))
        .thenApply(Parcel.class::cast)
        .thenCompose(
            parcel -> {
              var taken = take(share, new Take(taking.parcels(), parcel));
              return parcel.caughtUp() && !parcel.last()
                  ? taken.thenCompose(next -> give(new Seal(share), next))
                  : taken;
            });
  }

  private CompletionStage<Optional<Taking>> take(Share share, Step step) {
    return groups.change(share.group(), step).thenApply(answer -> ((Standing) answer).taking());
  }

  private CompletionStage<Optional<Taking>> give(Step step, Optional<Taking> then) {
    return groups.change(group, step).thenApply(any -> then);
  }

  private static CompletionStage<Optional<Taking>> none() {
    return CompletableFuture.completedStage(Optional.empty());
  }
}
