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
}
