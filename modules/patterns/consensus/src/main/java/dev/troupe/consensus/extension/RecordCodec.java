package dev.troupe.consensus.extension;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.consensus.extension.RecordMachine.Request;
import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.CborRecords;
import dev.troupe.consensus.state.StateForm;
import dev.troupe.core.Bytes;
import dev.troupe.core.extension.OutcomeUnknownException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Serializes the application's records as CBOR. A request is stored under its simple name, and only
 * registered names are read. The names of the nested records here are stored too.
 */
final class RecordCodec<S extends Record> implements StateForm<RecordState<S>> {

  private static final ObjectMapper CBOR =
      CborRecords.mapper().disable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES).build();
  private static final CborRecords ENVELOPES = new CborRecords(RecordCodec.class, Ask.class);

  record Call(String name, Bytes body) {}

  record Snapshot(Bytes body) {}

  /** The caller decodes the body, so that a failure cannot stop the group's client. */
  record Reply(Bytes body) {
    static Reply of(Object value) {
      return new Reply(encode(value));
    }
  }

  private final Class<?> state;
  private final Map<String, Class<?>> requests = new TreeMap<>();

  RecordCodec(S initial, List<? extends Class<?>> types) {
    state = initial.getClass();
    for (Class<?> type : types) {
      if (!type.isRecord() || requests.put(type.getSimpleName(), type) != null) {
        throw new IllegalArgumentException(
            type + " is not a record, or its simple name is listed twice");
      }
    }
    decode(encode(initial), CBOR.constructType(state));
  }

  @Override
  public byte[] bytes(Object message) {
    return ENVELOPES.bytes(
        switch (message) {
          case RecordState.Write<?>(var command) -> call(command);
          case RecordState.Read<?>(var query) -> call(query);
          case RecordState<?>(var value) -> new Snapshot(encode(value));
          default -> message;
        });
  }

  /** A member that cannot read a committed command must stop: skipping it would split the state. */
  @Override
  public Object message(byte[] bytes) {
    Object envelope = ENVELOPES.message(bytes);
    if (envelope instanceof Call(String name, Bytes body)) {
      Object request = decode(body, CBOR.constructType(registered(name)));
      return request instanceof RecordMachine.Command<?, ?> command
          ? new RecordState.Write<>(command)
          : new RecordState.Read<>((RecordMachine.Query<?, ?>) request);
    }
    return envelope instanceof Snapshot(Bytes body)
        ? new RecordState<Record>(decode(body, CBOR.constructType(state)))
        : envelope;
  }

  <R> R decode(Request<S, R> request, Reply reply) {
    try {
      var types = CBOR.constructType(request.getClass()).findTypeParameters(Request.class);
      return decode(reply.body(), types[1]);
    } catch (IllegalArgumentException e) {
      throw new OutcomeUnknownException("the request was applied, but " + e.getMessage());
    }
  }

  private Call call(Request<?, ?> request) {
    if (request == null) {
      throw new IllegalArgumentException("the command or query is null");
    }
    String name = request.getClass().getSimpleName();
    if (registered(name) != request.getClass()) {
      throw new IllegalArgumentException(request.getClass() + " is not the registered " + name);
    }
    return new Call(name, encode(request));
  }

  private Class<?> registered(String name) {
    if (!requests.containsKey(name)) {
      throw new IllegalArgumentException(
          "unknown request '%s': pass its class to stateMachine on all nodes".formatted(name));
    }
    return requests.get(name);
  }

  private static Bytes encode(Object value) {
    try {
      return new Bytes(CBOR.writeValueAsBytes(value));
    } catch (IOException e) {
      throw new IllegalArgumentException(value.getClass() + " cannot be written: " + e, e);
    }
  }

  private static <T> T decode(Bytes bytes, JavaType type) {
    try {
      return CBOR.readValue(bytes.array(), type);
    } catch (IOException e) {
      throw new IllegalArgumentException(type.toCanonical() + " cannot be read: " + e, e);
    }
  }
}
