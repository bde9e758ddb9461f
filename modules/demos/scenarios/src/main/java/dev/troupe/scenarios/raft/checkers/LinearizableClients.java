package dev.troupe.scenarios.raft.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Checker;
import dev.troupe.checkers.history.History;
import dev.troupe.checkers.linear.LinearModels;
import dev.troupe.checkers.linear.Linearizability;
import java.util.List;

/**
 * Checks that the clients' calls are linearizable, as {@code troupe check} does, and ignores the
 * rest of the history.
 */
public final class LinearizableClients implements Checker {

  private final Linearizability model;
  private final List<String> functions;

  /**
   * @param model one of {@link LinearModels}
   * @param functions that clients call
   */
  public LinearizableClients(String model, String... functions) {
    this.model = new Linearizability(LinearModels.named(model).orElseThrow());
    this.functions = List.of(functions);
  }

  /**
   * Returns a checker of registers. If each key is read again at the end, it detects any lost
   * write.
   */
  public static LinearizableClients ofRegisters() {
    return new LinearizableClients("cas-register", "read", "write", "cas");
  }

  @Override
  public String name() {
    return model.name();
  }

  @Override
  public CheckResult check(History history) {
    return model.check(
        History.part(
            history.calls().stream().filter(it -> functions.contains(it.function())).toList()));
  }
}
