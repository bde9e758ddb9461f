package dev.troupe.clusterjournal.state;

import dev.troupe.clusterjournal.protocol.Admin.Layout;
import dev.troupe.clusterjournal.protocol.Admin.Membership;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.Refused;
import dev.troupe.clusterjournal.protocol.Slices;
import dev.troupe.clusterjournal.protocol.Split.Begin;
import dev.troupe.clusterjournal.protocol.Split.Cursor;
import dev.troupe.clusterjournal.protocol.Split.End;
import dev.troupe.clusterjournal.protocol.Split.Expect;
import dev.troupe.clusterjournal.protocol.Split.Giving;
import dev.troupe.clusterjournal.protocol.Split.Look;
import dev.troupe.clusterjournal.protocol.Split.Moved;
import dev.troupe.clusterjournal.protocol.Split.NotYet;
import dev.troupe.clusterjournal.protocol.Split.ReadParcel;
import dev.troupe.clusterjournal.protocol.Split.ReadStanding;
import dev.troupe.clusterjournal.protocol.Split.Seal;
import dev.troupe.clusterjournal.protocol.Split.Share;
import dev.troupe.clusterjournal.protocol.Split.Standing;
import dev.troupe.clusterjournal.protocol.Split.Step;
import dev.troupe.clusterjournal.protocol.Split.Take;
import dev.troupe.clusterjournal.protocol.Split.Taking;
import dev.troupe.log.lsm.LsmTree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * One group's side of a {@code Split}: which slices it has given away, and whether it has received
 * all of its own. No slice is ever served by two groups, because the last parcel is read only after
 * the seal.
 *
 * <p>Stored under the key 0, 0, 'm' as a {@link Standing}.
 */
final class SliceOwnership {

  static final byte[] KEY = EntityKeys.ofGroup('m');

  static final String LOST =
      "this id's group has lost the slices that it received in a split: stop all nodes, and restore a backup with restore-to";

  private final LsmTree tree;
  private final PositionIndex order;
  private final SliceTransfer parcels;

  /** Cached, because every change needs it. */
  private volatile Standing standing = Standing.NONE;

  /**
   * @param index returns the index of the log entry that is being applied
   */
  SliceOwnership(LsmTree tree, PositionIndex order, LongSupplier index) {
    this.tree = tree;
    this.order = order;
    this.parcels = new SliceTransfer(tree, order);
    tree.onChange(
        (key, value) ->
            standing
                .giving()
                .ifPresent(it -> parcels.note(it.share().slices(), index.getAsLong(), key, value)));
  }

  /** Reloads the cache after the tree was replaced. */
  void reload() throws IOException {
    standing = tree.get(KEY).map(SliceOwnership::standing).orElse(Standing.NONE);
  }

  static Standing standing(byte[] stored) {
    return (Standing) Journal.CODEC.message(stored);
  }

  Standing standing() {
    return standing;
  }

  /** Returns the groups to which this one gives or has given slices, without voters. Any thread. */
  Layout receivers() {
    Standing now = standing;
    var groups =
        Stream.concat(now.given().stream(), now.giving().map(Giving::share).stream())
            .map(it -> new Membership(it.group(), 0, List.of()));
    return new Layout(0, groups.toList());
  }

  /** Returns a redirection or {@link NotYet}, unless the group serves all of these slices. */
  Optional<Object> obstacle(Slices asked) {
    if (standing.taking().filter(it -> !it.whole()).isPresent()) {
      return Optional.of(new NotYet());
    }
    for (Share share : standing.given()) {
      if (share.slices().overlap(asked)) {
        return Optional.of(new Moved(share));
      }
    }
    return standing
        .giving()
        .filter(it -> it.sealed() && it.share().slices().overlap(asked))
        .map(it -> new Moved(it.share()));
  }

  Object apply(Step step) throws IOException {
    var taking = standing.taking();
    var giving = standing.giving();
    var given = new ArrayList<>(standing.given());
    switch (step) {
      case Expect(var share, int groups) when standing.taking().isEmpty() -> {
        if (!order.isEmpty()) {
          return new Refused(
              "group %d cannot receive slices because it already has events"
                  .formatted(share.group()));
        }
        taking = Optional.of(new Taking(share, 0, Cursor.FIRST, false));
      }
      case Take(long number, var parcel) when isNext(number) -> {
        parcels.put(parcel);
        taking = taking.map(it -> new Taking(it.share(), number + 1, parcel.next(), parcel.last()));
      }
      case Begin(var share) when standing.giving().isEmpty() && !given.contains(share) ->
          giving = Optional.of(new Giving(share, false));
      case Seal(var share) when isGiving(share) -> giving = Optional.of(new Giving(share, true));
      case End(var share) when isGiving(share) -> {
        giving = Optional.empty();
        given.add(share);
      }
      default -> {
        return standing; // a retry, or a step that came late
      }
    }
    standing = new Standing(taking, giving, given);
    tree.put(KEY, Journal.CODEC.bytes(standing));
    return standing;
  }

  /** The cursor of a completed split names a persistence id, which would outlive its erasure. */
  void dropCursor() {
    var done = standing.taking().filter(it -> it.whole() && it.next().key().length > 0);
    if (done.isPresent()) {
      var taking = done.map(it -> new Taking(it.share(), it.parcels(), Cursor.FIRST, true));
      standing = new Standing(taking, standing.giving(), standing.given());
      tree.put(KEY, Journal.CODEC.bytes(standing));
    }
  }

  private boolean isNext(long parcel) {
    return standing.taking().filter(it -> !it.whole() && it.parcels() == parcel).isPresent();
  }

  boolean isGiving(Slices slices) {
    return standing.giving().filter(it -> it.share().slices().overlap(slices)).isPresent();
  }

  private boolean isGiving(Share share) {
    return standing.giving().filter(it -> it.share().equals(share)).isPresent();
  }

  Object answer(Look query) throws IOException {
    return switch (query) {
      case ReadStanding any -> standing;
      case ReadParcel it when isGiving(it.share()) ->
          parcels.read(it, standing.giving().orElseThrow().sealed());
      case ReadParcel it -> throw new IllegalStateException(it.share() + " is not being moved");
    };
  }
}
