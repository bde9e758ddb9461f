package dev.troupe.scenarios.raft;

import static dev.troupe.harness.support.Tooling.object;

import dev.troupe.harness.world.WorldException;
import dev.troupe.scenarios.stage.Caller;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.FixedRateClients;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Clients that read, write, and compare-and-set against the last value that they saw.
 *
 * <p>In the history, process 0 records the faults. Next come the processes of the {@link Group},
 * and then the clients.
 */
final class RegisteringClients extends FixedRateClients {

  private static final Duration FOR_EVER = Duration.ofDays(1);

  private final int keys;
  private final Duration until;

  /** The last value that each client saw of each key. */
  private final SortedMap<String, Optional<String>> seen = new TreeMap<>();

  private Duration begun = Duration.ZERO;

  RegisteringClients(ClientContext context) {
    super(context, new Group(context), asked(context));
    this.keys = Group.keys(context);
    this.until = context.workload().duration(Registering.UNTIL, FOR_EVER);
  }

  private static List<String> asked(ClientContext context) {
    var nodes = context.world().nodes();
    var numbers = context.workload().numbers(Registering.NODES);
    if (numbers.isEmpty()) {
      return nodes;
    }
    for (int number : numbers.get()) {
      if (number > nodes.size()) {
        throw new WorldException(
            ("the workload's 'nodes' names node %d, but the script has only %d nodes: add nodes, or "
                    + "change that list")
                .formatted(number, nodes.size()));
      }
    }
    return numbers.get().stream().map(number -> nodes.get(number - 1)).toList();
  }

  @Override
  public void begin() {
    super.begin();
    begun = context.world().now();
    for (Caller caller : callers()) {
      var asks = object().put("client", caller.name());
      context.faults().note(0, "client", asks.put("node", caller.node()));
    }
  }

  /** Half are reads. */
  @Override
  protected Consumer<Caller> next(RandomGenerator random) {
    String key = Values.key(1 + random.nextInt(keys));
    int kind = random.nextInt(4);
    boolean writes = context.world().now().minus(begun).compareTo(until) < 0;
    return caller -> {
      if (kind < 2 || !writes) {
        read(caller, key);
      } else if (kind == 2) {
        write(caller, key);
      } else {
        compareAndSet(caller, key);
      }
    };
  }

  private void read(Caller caller, String key) {
    caller.ask(
        "read",
        Values.keyed(key).putNull("value"),
        RegisterRequests.get(key, "linearizable"),
        RegisterRequests::read,
        read -> {
          see(caller, key, RegisterRequests.value(read));
          caller.ok(Values.answer(read));
        });
  }

  private void write(Caller caller, String key) {
    String value = caller.label();
    caller.ask(
        "write",
        Values.keyed(key).put("value", value),
        RegisterRequests.put(key, value),
        written -> {
          see(caller, key, Optional.of(value));
          caller.ok();
        });
  }

  private void compareAndSet(Caller caller, String key) {
    String value = caller.label();
    var expect = seen.getOrDefault(place(caller, key), Optional.empty());
    var cas = Values.keyed(key);
    cas.putArray("value").add(expect.orElse(null)).add(value);
    caller.ask(
        "cas",
        cas,
        RegisterRequests.compareAndSet(key, expect, value),
        RegisterRequests::compared,
        compared -> {
          boolean same = RegisterRequests.isSame(compared);
          see(caller, key, same ? Optional.of(value) : RegisterRequests.value(compared));
          caller.ok(Values.keyed(key).put("value", same));
        });
  }

  private void see(Caller caller, String key, Optional<String> value) {
    seen.put(place(caller, key), value);
  }

  private static String place(Caller caller, String key) {
    return caller.name() + " " + key;
  }
}
