package dev.troupe.harness.script;

import java.util.List;

/** Thrown for an invalid script. The message has one line per problem. */
public final class ScriptException extends RuntimeException {
  private final List<String> problems;

  ScriptException(List<String> problems) {
    super(String.join("\n", problems));
    this.problems = List.copyOf(problems);
  }

  /** Each as {@code file:line: what is wrong, what is allowed}, in the order of the lines. */
  public List<String> problems() {
    return problems;
  }
}
