package dev.troupe.node.registers;

import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Ask.Change;
import java.util.Optional;
import java.util.SortedMap;

/** The commands, queries and replies of the registers. */
public final class Register {

  private Register() {}

  /** A command that changes a register. Each is one log entry. */
  public sealed interface Command extends Change<Answer> {
    String key();
  }

  public record Put(String key, String value) implements Command {}

  /**
   * Writes the value if the current value is the expected one.
   *
   * @param expect empty if the key must be absent
   */
  public record CompareAndSet(String key, Optional<String> expect, String value)
      implements Command {}

  /** Removes the value, if there is one. */
  public record Delete(String key) implements Command {}

  /**
   * Applies another command unless the key has seen a higher fencing token. From then on, the key
   * rejects commands with a lower token or with none.
   */
  public record Fenced(long token, Command command) implements Command {
    @Override
    public String key() {
      return command.key();
    }
  }

  /** The result of a command. */
  public sealed interface Answer {}

  public record Done() implements Answer {}

  /**
   * Nothing was changed, because the value is not the expected one.
   *
   * @param value the current value
   */
  public record Different(Optional<String> value) implements Answer {}

  /**
   * Nothing was changed, because a limit would be exceeded.
   *
   * @param why the limit and the remedy
   */
  public record Refused(String why) implements Answer {}

  /**
   * Nothing was changed, because the key has seen a higher fencing token.
   *
   * @param highest that token
   */
  public record Stale(long highest) implements Answer {}

  public record Get(String key) implements Ask<Value> {}

  /**
   * @param value the key's value, if it has one
   */
  public record Value(Optional<String> value) {}

  /**
   * The content of a snapshot.
   *
   * @param tokens the highest token of each key that has seen one, including deleted keys
   */
  public record All(SortedMap<String, String> values, SortedMap<String, Long> tokens) {}
}
