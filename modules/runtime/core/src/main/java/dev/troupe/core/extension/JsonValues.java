package dev.troupe.core.extension;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.text.Texts;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.serialization.jackson.JacksonObjectMapperProvider;
import org.apiguardian.api.API;

/** Converts the application's values to JSON and back, with Pekko's {@code jackson-json} mapper. */
@API(status = API.Status.INTERNAL)
public record JsonValues<T>(ObjectMapper mapper, Class<T> type) {

  /** This build cannot read an item. Another may, so this must not pass for a refusal. */
  public static final class UnreadableException extends IllegalStateException {
    public UnreadableException(String message) {
      super(message);
    }
  }

  public static <T> JsonValues<T> of(ActorSystem<?> system, Class<T> type) {
    var mappers = JacksonObjectMapperProvider.get(system);
    return new JsonValues<>(mappers.getOrCreate("jackson-json", Optional.empty()), type);
  }

  /**
   * @throws RejectedException if the value cannot be written, or could not be read back
   */
  public String write(T value) {
    try {
      String json = Texts.whole("a string", mapper.writeValueAsString(value));
      read(json);
      return json;
    } catch (JsonProcessingException | IllegalArgumentException e) {
      throw new RejectedException("Cannot write a %s as JSON: %s".formatted(type.getName(), e));
    }
  }

  /**
   * @throws RejectedException if the JSON is null or does not fit the type
   */
  public T read(String json) {
    try {
      return Optional.ofNullable(mapper.readValue(json, type))
          .orElseThrow(() -> new RejectedException("A " + type.getName() + " must not be null"));
    } catch (JsonProcessingException e) {
      throw new RejectedException("Cannot read a %s from JSON: %s".formatted(type.getName(), e));
    }
  }

  /**
   * Reads a value that another build may have written.
   *
   * @throws UnreadableException if it does not fit the type
   */
  public T readOfAnyBuild(String json) {
    try {
      return read(json);
    } catch (RejectedException e) {
      throw new UnreadableException(e.getMessage());
    }
  }
}
