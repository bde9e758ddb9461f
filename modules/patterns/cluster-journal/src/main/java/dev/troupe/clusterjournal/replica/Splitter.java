package dev.troupe.clusterjournal.replica;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.clusterjournal.protocol.Admin.Amend;
import dev.troupe.clusterjournal.protocol.Admin.Catalog;
import dev.troupe.clusterjournal.protocol.Admin.Layout;
import dev.troupe.clusterjournal.protocol.Admin.ReadCatalog;
import dev.troupe.clusterjournal.protocol.GroupRequests;
import dev.troupe.clusterjournal.protocol.Journal.GroupsBegun;
import dev.troupe.clusterjournal.protocol.Journal.ReadGroups;
import dev.troupe.clusterjournal.protocol.RowRequests;
import dev.troupe.clusterjournal.protocol.Slices;
import dev.troupe.clusterjournal.protocol.Split.Begin;
import dev.troupe.clusterjournal.protocol.Split.End;
import dev.troupe.clusterjournal.protocol.Split.Expect;
import dev.troupe.clusterjournal.protocol.Split.Giving;
import dev.troupe.clusterjournal.protocol.Split.Parcel;
import dev.troupe.clusterjournal.protocol.Split.ReadParcel;
import dev.troupe.clusterjournal.protocol.Split.ReadStanding;
import dev.troupe.clusterjournal.protocol.Split.Seal;
import dev.troupe.clusterjournal.protocol.Split.Share;
import dev.troupe.clusterjournal.protocol.Split.Standing;
import dev.troupe.clusterjournal.protocol.Split.Step;
import dev.troupe.clusterjournal.protocol.Split.Take;
import dev.troupe.clusterjournal.protocol.Split.Taking;
import dev.troupe.clusterjournal.state.EntityKeys;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apiguardian.api.API;

/**
 * Drives the steps of a group's {@code Split}s. It is stateless: the groups record the progress, so
 * any node can continue a split.
 *
 * @param wanted the number of groups in this node's settings
 */
@API(status = API.Status.INTERNAL)
public record Splitter(GroupRequests groups, int group, int wanted, int parcelBytes) {

  /** Starts or resumes a split if one is due, and returns its progress. */
  public CompletionStage<Optional<Taking>> begin() {
    return groups
        .read(group, GroupRequests.STALE, new ReadGroups())
        .thenApply(answer -> ((GroupsBegun) answer).count())
        .thenCompose(initialGroups -> initialGroups == 0 ? none() : begin(initialGroups));
  }

  private CompletionStage<Optional<Taking>> begin(int initialGroups) {
    return groups
        .read(group, GroupRequests.STALE, new ReadStanding())
        .thenApply(standing -> due((Standing) standing, initialGroups))
        .thenCompose(share -> share.isEmpty() ? none() : begin(share.get(), initialGroups));
  }

  private CompletionStage<Optional<Taking>> begin(Share share, int initialGroups) {
    return requireTokensIn(share.group())
        .thenCompose(any -> take(share, new Expect(share, initialGroups)))
        .thenCompose(taking -> give(new Begin(share), taking));
  }

  /**
   * Fails while the new group is below feature level 2, if this one has issued fencing tokens. The
   * tokens of the moved ids would otherwise decrease.
   */
  private CompletionStage<Object> requireTokensIn(int taker) {
    return groups
        .read(group, GroupRequests.STALE, new ReadCatalog())
        .thenCompose(
            catalog ->
                ((Catalog) catalog).lastToken() == 0
                    ? completedStage(catalog)
                    : groups.change(taker, new Amend(Layout.NONE)));
  }

  /**
   * Fails if the parcel has rows, and a member of the new group would build Bloom filters that hide
   * them.
   */
  private CompletionStage<Parcel> requireRowsIn(int taker, Parcel parcel) {
    return parcel.pieces().stream()
            .anyMatch(it -> EntityKeys.isRowMark(it.key()) || EntityKeys.isRow(it.key()))
        ? groups
            .read(taker, GroupRequests.LINEARIZABLE, new RowRequests.Probe())
            .thenApply(any -> parcel)
        : completedStage(parcel);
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
  public CompletionStage<Optional<Taking>> step(Taking taking) {
    Share share = taking.share();
    if (taking.whole()) {
      return give(new End(share), Optional.empty());
    }
    return groups
        .read(group, GroupRequests.LINEARIZABLE, new ReadParcel(share, taking.next(), parcelBytes))
        .thenApply(Parcel.class::cast)
        .thenCompose(parcel -> requireRowsIn(share.group(), parcel))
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
    return completedStage(Optional.empty());
  }
}
