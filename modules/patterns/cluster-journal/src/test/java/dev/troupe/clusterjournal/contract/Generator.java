package dev.troupe.clusterjournal.contract;

import dev.troupe.clusterjournal.contract.Program.Command;
import dev.troupe.clusterjournal.contract.Program.DeleteEvents;
import dev.troupe.clusterjournal.contract.Program.DeleteSnapshots;
import dev.troupe.clusterjournal.contract.Program.DeleteState;
import dev.troupe.clusterjournal.contract.Program.Inspect;
import dev.troupe.clusterjournal.contract.Program.Lookup;
import dev.troupe.clusterjournal.contract.Program.Mode;
import dev.troupe.clusterjournal.contract.Program.Persist;
import dev.troupe.clusterjournal.contract.Program.Query;
import dev.troupe.clusterjournal.contract.Program.QueryKind;
import dev.troupe.clusterjournal.contract.Program.Request;
import dev.troupe.clusterjournal.contract.Program.SaveSnapshot;
import dev.troupe.clusterjournal.contract.Program.Shape;
import dev.troupe.clusterjournal.contract.Program.StateIds;
import dev.troupe.clusterjournal.contract.Program.Step;
import dev.troupe.clusterjournal.contract.Program.Then;
import dev.troupe.clusterjournal.contract.Program.Upsert;
import dev.troupe.clusterjournal.contract.Program.Value;
import dev.troupe.journal.store.ByteSink;
import dev.troupe.simulation.HostileInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Makes a random program over two hostile ids and two hostile tags. */
final class Generator {

  /** Troupe rejects the others, as its manual says; H2 stores them. */
  private static final List<String> NAMES =
      HostileInput.shortStrings().stream().filter(ByteSink::isWellFormed).toList();

  private static final int STEPS = 10;

  /** More than one command of the cluster journal holds. */
  private static final int LARGE_BYTES = 140_000;

  private static final int LARGE_BURST = 1300;

  private final RandomGenerator random;
  private final List<String> ids;
  private final List<String> tags;
  private int labels;

  private Generator(RandomGenerator random) {
    this.random = random;
    this.ids = List.of(oneOf(NAMES), oneOf(NAMES));
    this.tags = List.of(oneOf(NAMES), oneOf(NAMES));
  }

  static Program program(RandomGenerator random) {
    return new Generator(random).program();
  }

  private Program program() {
    boolean hasStates = oneIn(3);
    var steps = new ArrayList<Step>();
    for (int i = 0; i < STEPS; i++) {
      steps.add(hasStates && !oneIn(5) ? stateStep() : eventStep());
    }
    ids.forEach(id -> steps.add(new Inspect(id, Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE)));
    return new Program(steps);
  }

  private Step eventStep() {
    String id = id();
    return switch (random.nextInt(16)) {
      case 0 -> new Inspect(id, bound(), bound(), bound());
      case 1 -> new Lookup(id, random.nextInt(6));
      case 2 -> new Query(QueryKind.EVENTS_BY_ID, id, oneOf(tags), random.nextInt(4), bound());
      case 3 -> new Query(QueryKind.EVENTS_BY_TAG, id, oneOf(tags), 0, 0);
      case 4 ->
          oneIn(3) ? new Query(QueryKind.IDS, id, "", 0, 0) : bySlice(QueryKind.EVENTS_BY_SLICE);
      default -> command(id);
    };
  }

  private Step stateStep() {
    return switch (random.nextInt(10)) {
      case 0, 1 -> new DeleteState(id());
      case 2 -> new Query(QueryKind.STATES_BY_TAG, id(), stateTag(), 0, 0);
      case 3 -> oneIn(2) ? new StateIds() : bySlice(QueryKind.STATES_BY_SLICE);
      default -> {
        int offset = oneIn(5) ? 2 * random.nextInt(2) : 1;
        yield new Upsert(id(), offset, value(), oneIn(4) ? "" : stateTag());
      }
    };
  }

  /** JDBC takes a blank tag for no tag. */
  private String stateTag() {
    return "t" + oneOf(tags);
  }

  private Query bySlice(QueryKind kind) {
    int from = oneOf(List.of(0, 0, 512));
    return new Query(kind, id(), stateTag(), from, from == 0 && oneIn(2) ? 511 : 1023);
  }

  /** Events come last, because the other requests depend on the actor's sequence number. */
  private Command command(String id) {
    var requests = new ArrayList<Request>();
    if (oneIn(4)) {
      requests.add(new DeleteEvents(oneIn(2) ? Optional.empty() : Optional.of(random.nextInt(4))));
    }
    if (oneIn(4)) {
      requests.add(new SaveSnapshot(value(Shape.PLAIN), oneIn(2)));
    } else if (oneIn(6)) {
      requests.add(new DeleteSnapshots(random.nextInt(3), oneIn(2)));
    }
    if (requests.isEmpty() || !oneIn(3)) {
      requests.add(persist());
    }
    return new Command(id, requests, oneIn(2) ? Then.AWAIT_REPLIES : oneOf(List.of(Then.values())));
  }

  private Persist persist() {
    var some = tags.stream().distinct().filter(tag -> !oneIn(3)).toList();
    if (oneIn(1000)) {
      return new Persist(
          Mode.PERSIST_ASYNC, LARGE_BURST, List.of(new Value(Shape.PLAIN, ++labels, 0)), some);
    }
    int count = 1 + random.nextInt(3);
    var values = Stream.generate(this::value).limit(count).toList();
    return new Persist(oneOf(List.of(Mode.values())), count, values, some);
  }

  private Value value() {
    return value(oneIn(5) ? oneOf(List.of(Shape.values())) : Shape.PLAIN);
  }

  private Value value(Shape shape) {
    return new Value(shape, ++labels, oneIn(100) ? LARGE_BYTES : 0);
  }

  private long bound() {
    return oneIn(2) ? Long.MAX_VALUE : random.nextInt(8);
  }

  private String id() {
    return ids.get(oneIn(4) ? 1 : 0);
  }

  private boolean oneIn(int times) {
    return random.nextInt(times) == 0;
  }

  private <T> T oneOf(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }
}
