package dev.troupe.cli.remote;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.function.Function;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The {@code --json} option. */
public final class JsonOption {

  @Option(names = "--json", scope = ScopeType.INHERIT, description = "print the response as JSON")
  boolean isOn;

  /** Returns the format of a response: JSON if the option was given, or else this text. */
  public Function<JsonNode, String> or(Function<JsonNode, String> text) {
    return isOn ? it -> it.toPrettyString() + "\n" : text;
  }
}
