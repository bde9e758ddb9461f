package dev.troupe.transactions.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.Wire;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.node.NodeContext;
import dev.troupe.simulation.HostileInput;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.Swarm;
import dev.troupe.simulation.UserCode;
import dev.troupe.text.Texts;
import dev.troupe.transactions.outbox.Message;
import dev.troupe.transactions.outbox.Outbox;
import dev.troupe.transactions.outbox.Receipt;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/**
 * Entities on n1 persist numbered events and delete them soon; an outbox sends them to a model of a
 * receiver on n3. Every persisted event with a valid payload must arrive, in order per key. The
 * operator drops dead letters with an invalid payload and redrives the others.
 */
final class OutboxWorkload implements Workload {

  record Numbered(int number) implements Wire {}

  private final RandomGenerator random;
  private final HostileInput input;
  private final boolean hostilePayloads;
  private final boolean refuses;
  private final int lanes;
  private final int perSecond;
  private final List<String> names;

  /** By event number. */
  private final List<String> payloads = new ArrayList<>();

  private final Set<Integer> persisted = new TreeSet<>();
  private final Set<Integer> received = new HashSet<>();
  private final Map<String, Integer> byUniqueId = new HashMap<>();
  private final Map<String, Integer> lastByKey = new HashMap<>();
  private final Map<String, Integer> byId = new HashMap<>();
  private final List<ActorRef<Integer>> entities = new ArrayList<>();
  private Simulation sim;
  private Outbox outbox;
  private Optional<Outbox.Status> status = Optional.empty();
  private boolean isOk = true;
  private int firstProbe = Integer.MAX_VALUE;

  OutboxWorkload(Swarm swarm) {
    random = swarm.random("events");
    input = swarm.input("events");
    hostilePayloads = swarm.enabled("hostile-payloads");
    refuses = swarm.enabled("refusals");
    lanes = swarm.pick("lanes", 1, 3);
    perSecond = swarm.pick("events per second", 2, 16);
    names = swarm.enabled("hostile-strings") ? List.of("a:1", "a/1", "é\0") : List.of("a", "b");
  }

  @Override
  public void startServer(NodeContext node, ActorContext<?> context) {
    if (!node.id().name().equals("n1")) {
      return;
    }
    var code = UserCode.of(node);
    outbox =
        Outbox.start(
            context,
            node,
            "events",
            "numbered",
            event -> lanes == 1 ? "" : "lane-" + ((Numbered) event.event()).number() % lanes,
            event -> code.call(() -> Optional.of(payload(((Numbered) event.event()).number()))),
            (message, deadline) -> code.callAsync(() -> receive(message)));
    entities.clear();
    for (String name : names) {
      entities.add(context.spawnAnonymous(new Entity(name)));
      context.watch(entities.getLast());
    }
  }

  private String payload(int number) {
    return number + " " + payloads.get(number);
  }

  private boolean isValid(int number) {
    return Texts.fault(payloads.get(number)).isEmpty();
  }

  private CompletableFuture<Receipt> receive(Message message) {
    if (!sim.node("n3").isUp()) {
      return new CompletableFuture<>();
    }
    if (refuses && random.nextInt(40) == 0) {
      return CompletableFuture.completedFuture(new Receipt.Refused(input.string(1_000)));
    }
    int number = Integer.parseInt(message.payload().split(" ", 2)[0]);
    String id = message.key() + "/" + message.sequence();
    boolean isIntact = sim.damagedNodes().isEmpty();
    boolean isNew = received.add(number);
    isOk &=
        message.payload().equals(payload(number))
            && byUniqueId.merge(id + message.at(), number, (a, b) -> a) == number
            && (!isIntact || byId.merge(id, number, (a, b) -> a) == number)
            && (!isIntact || !isNew || number > lastByKey.getOrDefault(message.key(), -1));
    lastByKey.merge(message.key(), number, Math::max);
    sim.reached(isNew ? "delivered" : "duplicate");
    return CompletableFuture.completedFuture(new Receipt.Taken());
  }

  @Override
  public void attach(Simulation simulation) {
    sim = simulation;
    sim.always("every message has its event's payload, a unique id, and is in order", () -> isOk);
    sim.healthCheck("new events are persisted", () -> persisted.contains(payloads.size() - 1));
    sim.healthCheck("every persisted event is delivered", () -> missing().isEmpty());
    sim.healthCheck(
        "the outbox is empty",
        () -> status.filter(it -> it.waiting() == 0 && it.deadLetters() == 0).isPresent());
  }

  private List<Integer> missing() {
    return persisted.stream()
        .filter(number -> number >= firstProbe || sim.damagedNodes().isEmpty())
        .filter(number -> isValid(number) && !received.contains(number))
        .toList();
  }

  @Override
  public void tick() {
    boolean isLoading = firstProbe == Integer.MAX_VALUE;
    if (!isLoading && reportsCorruption()) {
      faultsEnded(); // The probes so far are lost with the disk.
      sim.after(Duration.ZERO, this::replaceDisk);
      return;
    }
    boolean isProbing =
        payloads.size() < firstProbe + 6L || !persisted.contains(payloads.size() - 1);
    sim.node("n1")
        .call(
            "load",
            system -> {
              for (int i = 0; isProbing && i < perSecond; i++) {
                boolean isHostile = isLoading && hostilePayloads && random.nextInt(10) == 0;
                payloads.add(isHostile ? input.string(1_000) : "");
                entities.get(random.nextInt(entities.size())).tell(payloads.size() - 1);
              }
              outbox.status().thenAccept(now -> status = Optional.of(now));
              outbox.deadLetters().thenAccept(letters -> letters.forEach(this::operate));
            });
  }

  private boolean reportsCorruption() {
    return sim.damagedNodes().contains(sim.node("n1").id())
        && status
            .flatMap(Outbox.Status::problem)
            .filter(it -> it.contains("is corrupt"))
            .isPresent();
  }

  /** The outbox never skips a corrupt event, so the operator follows the error's advice. */
  private void replaceDisk() {
    var node = sim.node("n1");
    node.kill();
    node.disk().replace();
    node.restart();
  }

  /** Dropping is safe only for a reason that names the payload itself. */
  private void operate(Outbox.DeadLetter letter) {
    if (letter.message().payload().isEmpty() && letter.why().contains("payload: ")) {
      sim.reached("dropped");
      outbox.drop(letter.message().key(), "x" + input.string(1_000));
    } else {
      retry(letter.message());
    }
  }

  /** The receiver tolerates duplicates, so the operator confirms a retry after a long outage. */
  private void retry(Message message) {
    String key = message.key();
    var now = Instant.EPOCH.plusNanos(sim.node("n1").clocks().wallNanos());
    boolean isOld = Duration.between(message.at(), now).toHours() >= 48;
    outbox
        .retry(key)
        .whenComplete(
            (isRetried, failure) -> {
              if (isOld
                  && failure != null
                  && Callbacks.cause(failure) instanceof RejectedException it
                  && it.needsConfirmation()) {
                sim.reached("late retry confirmed");
                outbox.deadLetterQueue().confirmed().retry(key);
              }
            });
  }

  @Override
  public void faultsEnded() {
    firstProbe = payloads.size();
    payloads.add("");
    status = Optional.empty();
  }

  @Override
  public void check() {
    assertThat(missing()).as("persisted events that were never delivered").isEmpty();
    assertThat(received).allMatch(this::isValid);
  }

  /** The newest events of the outbox may be dead letters with the messages behind them. */
  @Override
  public long liveBytes() {
    return (refuses || hostilePayloads ? 32 * 1024 : 0)
        + 3L * payloads.stream().mapToInt(String::length).sum();
  }

  private final class Entity extends EventSourcedBehavior<Integer, Numbered, Integer> {

    Entity(String name) {
      super(PersistenceId.of("entity", name));
    }

    @Override
    public Integer emptyState() {
      return 0;
    }

    @Override
    public CommandHandler<Integer, Numbered, Integer> commandHandler() {
      return (count, number) ->
          Effect().persist(new Numbered(number)).thenRun(() -> persisted.add(number));
    }

    @Override
    public EventHandler<Integer, Numbered> eventHandler() {
      return (count, event) -> count + 1;
    }

    @Override
    public Set<String> tagsFor(Numbered event) {
      return Set.of("numbered");
    }

    @Override
    public RetentionCriteria retentionCriteria() {
      return RetentionCriteria.snapshotEvery(4, 1).withDeleteEventsOnSnapshot();
    }
  }
}
