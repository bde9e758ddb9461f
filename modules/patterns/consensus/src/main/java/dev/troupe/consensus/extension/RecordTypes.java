package dev.troupe.consensus.extension;

import com.fasterxml.jackson.databind.JavaType;
import dev.troupe.consensus.extension.RecordMachine.Request;
import dev.troupe.consensus.state.PersistentMaps;
import dev.troupe.core.codec.Codec;
import dev.troupe.core.codec.Codecs;
import dev.troupe.core.codec.EarlierDigest;
import dev.troupe.core.codec.RequestDigest;
import dev.troupe.core.codec.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The state, the commands and the queries of one state machine in this build. Thread-safe. */
final class RecordTypes<S extends Record> {
  record RequestType(Codec<Object> request, Codec<Object> reply) {}

  private final Codecs codecs;
  final Codec<S> state;
  final List<String> commands = new ArrayList<>();
  final List<String> constants;
  private final Map<String, RequestType> requests = new TreeMap<>();

  /**
   * @throws IllegalArgumentException if a request is not a record or not unique, or the state
   *     cannot be stored
   */
  RecordTypes(Codecs codecs, S initial, List<? extends Class<?>> types) {
    this.codecs = codecs;
    var mapper =
        codecs
            .mapper(initial.getClass())
            .copy()
            .registerModule(new PersistentMaps().setSerializerModifier(new StableOrder()));
    state =
        codecs.of(
            mapper,
            mapper.constructType(initial.getClass()),
            Codec.Use.EXACT,
            Optional.of(initial));
    state.encode(initial);
    constants = List.copyOf(new Shape(state).constants());
    for (Class<?> type : types) {
      JavaType request = mapper.constructType(type);
      JavaType reply = request.findSuperType(Request.class).containedTypeOrUnknown(1);
      var both =
          new RequestType(
              codecs.of(mapper, request, Codec.Use.COPIED, Optional.empty()),
              codecs.of(mapper, reply, Codec.Use.COPIED, Optional.empty()));
      if (!type.isRecord() || requests.put(type.getSimpleName(), both) != null) {
        throw new IllegalArgumentException(
            type + " is not a record, or its simple name is listed twice");
      } else if (RecordMachine.Command.class.isAssignableFrom(type)) {
        commands.add(type.getSimpleName());
      }
    }
  }

  RecordCalls.Fingerprint fingerprint(Request<?, ?> command, String json) {
    Codec<Object> type = of(command).request;
    var earlier = EarlierDigest.of(codecs, type, command);
    return new RecordCalls.Fingerprint(
        earlier.shape(), earlier.value(), Optional.of(RequestDigest.of(type, command, json)));
  }

  /**
   * @throws IllegalArgumentException if the name is not registered
   */
  RequestType named(String name) {
    if (!requests.containsKey(name)) {
      throw new IllegalArgumentException(
          "unknown request '%s': pass its class to stateMachine on all nodes".formatted(name));
    }
    return requests.get(name);
  }

  /**
   * @throws IllegalArgumentException if the request is null, or its class is not registered
   */
  RequestType of(Request<?, ?> request) {
    if (request == null) {
      throw new IllegalArgumentException("the command or query is null");
    }
    String name = request.getClass().getSimpleName();
    if (!named(name).request.type().hasRawClass(request.getClass())) {
      throw new IllegalArgumentException(request.getClass() + " is not the registered " + name);
    }
    return named(name);
  }

  String encodeReply(String request, Object reply) {
    return codecs.encodeResult(named(request).reply(), reply).json();
  }
}
