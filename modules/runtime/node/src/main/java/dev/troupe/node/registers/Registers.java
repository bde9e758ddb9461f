package dev.troupe.node.registers;

import dev.troupe.consensus.replicatedlog.StateMachine;
import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Ask.Change;
import dev.troupe.consensus.state.ReplicatedState;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.consensus.state.Step;
import dev.troupe.consensus.state.TypedMachine;
import dev.troupe.core.trace.Trace;
import dev.troupe.node.registers.Register.All;
import dev.troupe.node.registers.Register.Command;
import dev.troupe.node.registers.Register.CompareAndSet;
import dev.troupe.node.registers.Register.Delete;
import dev.troupe.node.registers.Register.Different;
import dev.troupe.node.registers.Register.Done;
import dev.troupe.node.registers.Register.Fenced;
import dev.troupe.node.registers.Register.Get;
import dev.troupe.node.registers.Register.Put;
import dev.troupe.node.registers.Register.Refused;
import dev.troupe.node.registers.Register.Stale;
import dev.troupe.node.registers.Register.Value;
import java.util.Optional;
import java.util.SortedMap;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The state machine of the registers.
 *
 * @param tokens the highest fencing token of each key that has seen one
 */
public record Registers(
    RegistersSettings limits, PSortedMap<String, String> values, PSortedMap<String, Long> tokens)
    implements ReplicatedState<Registers> {

  /** The name of the registers' group. */
  public static final String GROUP = "registers";

  /** Returns an empty state machine for a member. */
  public static StateMachine machine(RegistersSettings limits) {
    var empty = new Registers(limits, TreePMap.empty(), TreePMap.empty());
    return new TypedMachine<>(new StateGroup<>(GROUP, empty, new RegisterCodec()), Trace.none());
  }

  private Registers with(PSortedMap<String, String> others) {
    return new Registers(limits, others, tokens);
  }

  @Override
  public Step<Registers> apply(Change<?> change, long time) {
    var command = (Command) change;
    long token = command instanceof Fenced fenced ? fenced.token() : 0;
    long highest = tokens.getOrDefault(command.key(), 0L);
    return token < highest
        ? Step.of(this, new Stale(highest))
        : raised(command.key(), token).apply(command);
  }

  /** Records the token before the command is applied, regardless of the command's result. */
  private Registers raised(String key, long token) {
    boolean hasRoom = tokens.size() < limits.maxKeys() || tokens.containsKey(key);
    return token == 0 || limits.faultOfKey(key).isPresent() || !hasRoom
        ? this
        : new Registers(limits, values, tokens.plus(key, token));
  }

  private Step<Registers> apply(Command command) {
    return switch (command) {
      case Fenced(long token, Command other) when !tokens.containsKey(other.key()) ->
          Step.of(
              this,
              new Refused(
                  "%d registers have a fencing token, and tokens never expire: raise max-keys in the rules of this group (PUT /groups/registers/rules)"
                      .formatted(tokens.size())));
      case Fenced(long token, Command other) -> apply(other);
      case Put(String key, String value) -> put(key, value);
      case CompareAndSet(String key, var expect, String value) -> {
        var present = Optional.ofNullable(values.get(key));
        yield present.equals(expect) ? put(key, value) : Step.of(this, new Different(present));
      }
      case Delete(String key) -> Step.of(with(values.minus(key)), new Done());
    };
  }

  /** Limits are also checked here, so that memory stays bounded for any proposer. */
  private Step<Registers> put(String key, String value) {
    var fault = limits.faultOfKey(key).or(() -> limits.faultOfValue(value));
    if (fault.isPresent()) {
      return Step.of(this, new Refused(fault.get()));
    }
    if (values.size() >= limits.maxKeys() && !values.containsKey(key)) {
      return full(values.size());
    }
    return Step.of(with(values.plus(key, value)), new Done());
  }

  private Step<Registers> full(int there) {
    return Step.of(
        this,
        new Refused(
            "there are %d registers, no more are allowed: delete some, or raise max-keys in the rules of this group (PUT /groups/registers/rules)"
                .formatted(there)));
  }

  @Override
  public Optional<Value> answer(Ask<?> question) {
    return Optional.of(new Value(Optional.ofNullable(values.get(((Get) question).key()))));
  }

  @Override
  public SortedMap<String, Long> foundingLimits() {
    return limits.limits();
  }

  @Override
  public Registers limitedBy(SortedMap<String, Long> rules) {
    return new Registers(limits.limitedBy(rules), values, tokens);
  }

  @Override
  public All image() {
    return new All(values, tokens);
  }

  @Override
  public Registers withImage(Object image) {
    var all = (All) image;
    return new Registers(limits, TreePMap.from(all.values()), TreePMap.from(all.tokens()));
  }
}
