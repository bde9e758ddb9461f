package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.idempotent.SessionSettings;
import dev.troupe.core.idempotent.Sessions;
import dev.troupe.core.node.NodeContext;
import dev.troupe.transactions.saga.Participant.Perform;
import dev.troupe.transactions.saga.Participant.Reply;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/**
 * A participant that follows the rules: it deduplicates by key and by step, and accepts a
 * compensation before its action. Actions whose names begin with "un" are compensations. The test
 * decides which requests it refuses and which replies are lost.
 */
public final class Service
    extends EventSourcedBehavior<Service.Command, Service.Decided, Service.State> {

  public interface Command {}

  record Requested(Perform perform) implements Command {}

  public record Show(Consumer<Map<String, StepRecord>> to) implements Command {}

  /** The faults of a service, shared by all incarnations of its node. */
  public static class Faults {
    protected boolean refuses(Perform perform) {
      return false;
    }

    /** Returns whether the reply to this request is lost. */
    protected boolean loses(Perform perform) {
      return false;
    }

    protected boolean overloaded(Perform perform) {
      return false;
    }
  }

  /**
   * @param reason of a refusal, or empty
   */
  record Decided(RequestKey key, String deed, boolean undo, String reason, Instant at)
      implements Wire {}

  /** What the service has done for one step of a saga. */
  public static final class StepRecord {
    public int done;
    public int undone;
    int refused;
    boolean cancelled;
    final List<RequestKey> doKeys = new ArrayList<>();
    final List<RequestKey> undoKeys = new ArrayList<>();

    public boolean isInEffect() {
      return done > undone;
    }

    @Override
    public String toString() {
      return "done %d, undone %d, refused %d, cancelled %s, asked by %s, undone by %s"
          .formatted(done, undone, refused, cancelled, doKeys, undoKeys);
    }
  }

  static final class State {
    final Sessions<String> sessions =
        new Sessions<>(new SessionSettings(Duration.ofHours(1), 1_000));
    final Map<String, StepRecord> records = new TreeMap<>();

    StepRecord deed(String name) {
      return records.getOrDefault(name, new StepRecord());
    }

    State apply(Decided event) {
      StepRecord deed = records.computeIfAbsent(event.deed(), name -> new StepRecord());
      (event.undo() ? deed.undoKeys : deed.doKeys).add(event.key());
      if (!event.reason().isEmpty()) {
        deed.refused++;
      } else if (event.undo()) {
        deed.undone += deed.isInEffect() ? 1 : 0;
        deed.cancelled = true;
      } else {
        deed.done += deed.isInEffect() ? 0 : 1;
      }
      sessions.answered(event.key(), event.reason(), event.at());
      return this;
    }
  }

  private final NodeContext node;
  private final Faults faults;

  private Service(NodeContext node, String name, Faults faults) {
    super(PersistenceId.of("service", name));
    this.node = node;
    this.faults = faults;
  }

  public static Behavior<Command> create(NodeContext node, String name, Faults faults) {
    return Behaviors.setup(
        context -> {
          ActorRef<Perform> port = context.messageAdapter(Perform.class, Requested::new);
          node.discovery().announce(Participant.key(name), port);
          return new Service(node, name, faults);
        });
  }

  @Override
  public State emptyState() {
    return new State();
  }

  @Override
  public EventHandler<State, Decided> eventHandler() {
    return State::apply;
  }

  @Override
  public CommandHandler<Command, Decided, State> commandHandler() {
    return (state, command) ->
        switch (command) {
          case Requested(var perform) -> perform(state, perform);
          case Show(var to) -> Effect().none().thenRun(s -> to.accept(s.records));
          default -> throw new IllegalArgumentException(command.toString());
        };
  }

  private Effect<Decided, State> perform(State state, Perform perform) {
    if (faults.overloaded(perform)) {
      perform.replyTo().tell(new Participant.Overloaded(perform.key()));
      return Effect().none();
    }
    return switch (state.sessions.find(perform.key())) {
      case Sessions.Answered<String>(var first) -> {
        reply(perform, answer(perform, first));
        yield Effect().none();
      }
      case Sessions.Unseen<String>() -> decide(state, perform);
      case Sessions.Expired<String>() -> {
        reply(perform, new Participant.Expired(perform.key()));
        yield Effect().none();
      }
      case Sessions.Full<String>() -> throw new IllegalStateException("too many clients");
    };
  }

  private Effect<Decided, State> decide(State state, Perform perform) {
    String name = perform.saga() + " " + perform.step();
    boolean undo = perform.what().startsWith("un");
    StepRecord deed = state.deed(name);
    String reason = "";
    if (!undo && deed.cancelled) {
      reason = "cancelled before it was done";
    } else if (!(undo ? deed.undone > 0 : deed.isInEffect()) && faults.refuses(perform)) {
      reason = "the service refuses " + perform.what();
    }
    var event = new Decided(perform.key(), name, undo, reason, node.wall().now());
    String said = reason;
    return Effect()
        .persist(event)
        .thenRun(
            s -> {
              node.trace().emit("service-decided", "deed", name, "undo", undo);
              reply(perform, answer(perform, said));
            });
  }

  private static Reply answer(Perform perform, String reason) {
    return reason.isEmpty()
        ? new Participant.Done(perform.key(), Facts.of("by", perform.what()))
        : new Participant.Refused(perform.key(), reason);
  }

  private void reply(Perform perform, Reply reply) {
    if (faults.loses(perform)) {
      node.trace().emit("answer-lost", "what", perform.what());
    } else {
      perform.replyTo().tell(reply);
    }
  }
}
