package dev.troupe.clusterjournal;

import dev.troupe.clusterjournal.Journal.Refused;
import dev.troupe.clusterjournal.Split.Begin;
import dev.troupe.clusterjournal.Split.Cursor;
import dev.troupe.clusterjournal.Split.End;
import dev.troupe.clusterjournal.Split.Expect;
import dev.troupe.clusterjournal.Split.Giving;
import dev.troupe.clusterjournal.Split.Look;
import dev.troupe.clusterjournal.Split.Moved;
import dev.troupe.clusterjournal.Split.NotYet;
import dev.troupe.clusterjournal.Split.ReadParcel;
import dev.troupe.clusterjournal.Split.ReadStanding;
import dev.troupe.clusterjournal.Split.Seal;
import dev.troupe.clusterjournal.Split.Share;
import dev.troupe.clusterjournal.Split.Standing;
import dev.troupe.clusterjournal.Split.Step;
import dev.troupe.clusterjournal.Split.Take;
import dev.troupe.clusterjournal.Split.Taking;
import dev.troupe.log.lsm.LsmTree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * A group's side of a {@link Split}: which slices it has given away, and whether it has all of its
 * own. No slice is ever served by two groups: the last parcel is made only after the seal.
 *
 * <p>In the tree, under two bytes 0 and the letter m: its {@link Standing}.
 */
final class Shares {

  static final byte[] KEY = {0, 0, 'm'};

  private final LsmTree tree;
  private final Order order;
  private final Parcels parcels;

  /** Asked for by every change. */
  private Standing standing = Standing.NONE;

  /**
   * @param index of the entry that is being applied
   */
  Shares(LsmTree tree, Order order, LongSupplier index) {
    this.tree = tree;
    this.order = order;
    this.parcels = new Parcels(tree, order);
    tree.onChange(
        (key, value) ->
            standing
                .giving()
                .ifPresent(it -> parcels.note(it.share().slices(), index.getAsLong(), key, value)));
  }

  /** The tree has other things now. */
  void reload() throws IOException {
    standing = tree.get(KEY).map(Shares::standing).orElse(Standing.NONE);
  }

  static Standing standing(byte[] stored) {
    return (Standing) Journal.FORM.message(stored);
  }

  Standing standing() {
    return standing;
  }

  /** What is answered instead, unless the group serves all of these. */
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
          return new Refused("group %d has events of its own".formatted(share.group()));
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
        return standing; // it was done before
      }
    }
    standing = new Standing(taking, giving, given);
    tree.put(KEY, Journal.FORM.bytes(standing));
    return standing;
  }

  private boolean isNext(long parcel) {
    return standing.taking().filter(it -> !it.whole() && it.parcels() == parcel).isPresent();
  }

  private boolean isGiving(Share share) {
    return standing.giving().filter(it -> it.share().equals(share)).isPresent();
  }

  Object answer(Look question) throws IOException {
    return switch (question) {
      case ReadStanding any -> standing;
      case ReadParcel it when isGiving(it.share()) ->
          parcels.read(it, standing.giving().orElseThrow().sealed());
      case ReadParcel it -> throw new IllegalStateException(it.share() + " is not on its way");
    };
  }
}
