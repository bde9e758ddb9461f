package dev.troupe.transactions.saga;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/** One version of a definition without its code: enough to store a new saga. A stored format. */
@API(status = API.Status.INTERNAL)
public record Outline(int version, List<String> steps, Optional<Duration> deadline) {
  public static Outline of(SagaDefinition definition) {
    return new Outline(definition.version(), definition.steps(), definition.deadline());
  }
}
