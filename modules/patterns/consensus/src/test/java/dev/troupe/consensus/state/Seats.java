package dev.troupe.consensus.state;

import dev.troupe.consensus.state.Ask.Change;
import dev.troupe.consensus.state.Seat.AwaitFree;
import dev.troupe.consensus.state.Seat.Find;
import dev.troupe.consensus.state.Seat.Found;
import dev.troupe.consensus.state.Seat.Free;
import dev.troupe.consensus.state.Seat.Reserve;
import dev.troupe.consensus.state.Seat.Reserved;
import java.util.List;
import java.util.Optional;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * @param taken the holder of each seat
 * @param carriedOut how often each request was applied
 */
record Seats(PSortedMap<String, Taken> taken, PSortedMap<String, Integer> carriedOut, long count)
    implements ReplicatedState<Seats> {

  record Taken(String request, long until) {}

  static final Seats EMPTY = new Seats(TreePMap.empty(), TreePMap.empty(), 0);

  static final StateGroup<Seats> GROUP =
      new StateGroup<>("seats", EMPTY, new CborForm<>(Seats.class, Seat.class));

  @Override
  public Step<Seats> apply(Change<?> change, long moment) {
    var reserve = (Reserve) change;
    if (reserve.seat().isEmpty()) {
      throw new IllegalStateException("a seat without a name");
    }
    var counted = carriedOut.plus(reserve.request(), times(reserve.request()) + 1);
    if (taken.containsKey(reserve.seat())) {
      return Step.of(new Seats(taken, counted, count), new Reserved(0));
    }
    long until = moment + reserve.millis();
    var now = taken.plus(reserve.seat(), new Taken(reserve.request(), until));
    return Step.of(new Seats(now, counted, count + 1), new Reserved(until))
        .touching(reserve.seat())
        .telling("seat-reserved", "seat", reserve.seat());
  }

  int times(String request) {
    return carriedOut.getOrDefault(request, 0);
  }

  @Override
  public Optional<?> answer(Ask<?> question) {
    return switch (question) {
      case Find(String seat) ->
          Optional.of(new Found(Optional.ofNullable(taken.get(seat)).map(Taken::request)));
      case AwaitFree(String seat, long after) when count >= after && !taken.containsKey(seat) ->
          Optional.of(new Free(count));
      default -> Optional.empty();
    };
  }

  @Override
  public boolean needsTime() {
    return true;
  }

  @Override
  public Step<Seats> pass(long moment) {
    List<String> over =
        taken.entrySet().stream()
            .filter(one -> one.getValue().until() <= moment)
            .map(one -> one.getKey())
            .toList();
    return Step.<Seats>of(new Seats(taken.minusAll(over), carriedOut, count), null).touching(over);
  }

  @Override
  public long nextDue() {
    return taken.values().stream().mapToLong(Taken::until).min().orElse(Long.MAX_VALUE);
  }
}
