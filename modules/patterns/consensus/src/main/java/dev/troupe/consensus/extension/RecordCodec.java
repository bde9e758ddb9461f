package dev.troupe.consensus.extension;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.consensus.extension.RecordMachine.Request;
import dev.troupe.consensus.outcome.OutcomeLog;
import dev.troupe.consensus.replicatedlog.StateMachine;
import dev.troupe.consensus.rows.RowLog;
import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.CborRecords;
import dev.troupe.consensus.state.Host;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.core.Bytes;
import dev.troupe.core.codec.Mappers;
import dev.troupe.core.extension.Callbacks;
import java.io.IOException;
import java.util.Optional;

/**
 * Serializes the messages of a state machine. The nested records, whose names are stored, carry the
 * application's records as CBOR. They are the format below {@link FeatureLevel#LEVEL_3}, at which
 * the log holds commands, and that of clients which predate this level.
 */
final class RecordCodec<S extends Record> implements StateGroup.OwnMachine<RecordState<S>> {
  private static final ObjectMapper CBOR =
      CborRecords.mapper().disable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES).build();
  private static final ObjectMapper SNAPSHOTS = Mappers.lossless(CBOR);
  static final CborRecords ENVELOPES =
      new CborRecords(
          RecordCodec.class, Ask.class, RecordCalls.class, OutcomeLog.class, RowLog.class);

  record Call(String name, Bytes body) {}

  record Snapshot(Bytes body) {}

  /** The caller decodes the body, so that a failure cannot stop the group's client. */
  record Reply(Bytes body) {
    static Reply of(Object value) {
      return new Reply(encode(value));
    }
  }

  final RecordTypes<S> types;

  RecordCodec(RecordTypes<S> types) {
    this.types = types;
  }

  @Override
  public StateMachine machine(Host<RecordState<S>> host, StateGroup.Hosting hosting) {
    return RecordExecutor.withReplica(host, this, hosting.allowsBootstrap());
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

  @Override
  public Object message(byte[] bytes) {
    Object envelope = ENVELOPES.message(bytes);
    if (envelope instanceof Call call) {
      Object request = request(call);
      return request instanceof RecordMachine.Command<?, ?> command
          ? new RecordState.Write<>(command)
          : new RecordState.Read<>((RecordMachine.Query<?, ?>) request);
    }
    return envelope instanceof Snapshot(Bytes body) ? new RecordState<>(state(body)) : envelope;
  }

  Object request(Call call) {
    return decode(CBOR, call.body, types.named(call.name).request().type());
  }

  /** A snapshot whose fields differ from this build's is migrated and checked like any value. */
  private S state(Bytes body) {
    JavaType tree = CBOR.constructType(JsonNode.class);
    JsonNode stored = decode(SNAPSHOTS, body, tree);
    Optional<S> plain =
        Callbacks.call(
            () -> Optional.of(decode(SNAPSHOTS, body, types.state.type())), e -> Optional.empty());
    return plain
        .filter(
            it ->
                types.state.version() == 1
                    && digest(stored) == digest(decode(SNAPSHOTS, encode(it), tree)))
        .orElseGet(() -> types.state.decode(stored.toString()).value());
  }

  /** Hashes JSON regardless of its order, which may differ between equal sets and maps. */
  static long digest(JsonNode node) {
    long hash =
        node.isObject()
            ? node.propertyStream()
                .mapToLong(it -> mix(it.getKey().hashCode() + digest(it.getValue())))
                .sum()
            : node.valueStream().mapToLong(RecordCodec::digest).sum();
    return mix(hash + node.asText().hashCode() + 1);
  }

  private static long mix(long value) {
    long product = value * 0x9E3779B97F4A7C15L;
    return product ^ product >>> 29;
  }

  Object reply(Request<S, ?> request, Reply reply) {
    return decode(CBOR, reply.body(), types.of(request).reply().type());
  }

  private static Call call(Request<?, ?> request) {
    return new Call(request.getClass().getSimpleName(), encode(request));
  }

  private static Bytes encode(Object value) {
    try {
      return new Bytes(CBOR.writeValueAsBytes(value));
    } catch (IOException e) {
      throw new IllegalArgumentException(value.getClass() + " cannot be written: " + e, e);
    }
  }

  private static <T> T decode(ObjectMapper mapper, Bytes bytes, JavaType type) {
    try {
      return mapper.readValue(bytes.array(), type);
    } catch (IOException e) {
      throw new IllegalArgumentException(type.toCanonical() + " cannot be read: " + e, e);
    }
  }
}
