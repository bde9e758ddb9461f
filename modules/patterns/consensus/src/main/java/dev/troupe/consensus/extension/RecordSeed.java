package dev.troupe.consensus.extension;

import dev.troupe.consensus.extension.RecordReplica.View;
import dev.troupe.core.Bytes;
import dev.troupe.core.trace.Trace;
import java.io.IOException;
import java.util.Optional;

/**
 * Chooses the first document of a state machine. Each voter has the initial state, or what the
 * commands of the former format made of it. These may differ, so the voters compare them.
 */
final class RecordSeed<S extends Record> {
  private final RecordCodec<S> codec;
  private final String group;
  private final Trace trace;

  private Optional<Bytes> own = Optional.empty();
  private Optional<Long> digest = Optional.empty();
  private Optional<Long> common = Optional.empty();

  /** The state that was encoded last; null at first. A restore replaces it. */
  private S encoded;

  RecordSeed(RecordCodec<S> codec, String group, Trace trace) {
    this.codec = codec;
    this.group = group;
    this.trace = trace;
  }

  void follow(View<S> view) {
    if (view.state().revision() > 0) {
      if (digest.isPresent() && common.isPresent() && !digest.equals(common)) {
        trace.emit("replica-diverged", "group", group);
        trace.emit("replica-rebuilt", "group", group);
      }
      own = Optional.empty();
      digest = Optional.empty();
      return;
    }
    if (view.seed().orElse(null) != encoded) {
      encoded = view.seed().orElse(null);
      own = Optional.empty();
      digest = Optional.empty();
      view.seed().ifPresent(this::encode);
    }
    common = view.state().commonDigest(view.voters());
  }

  private void encode(S state) {
    try {
      String json = codec.types.state.encode(state).json();
      digest = Optional.of(RecordCodec.digest(codec.types.state.mapper().readTree(json)));
      own = Optional.of(Bytes.of(json));
    } catch (IOException | IllegalArgumentException e) {
      trace.emit("state-unreadable", "group", group, "reason", e.getMessage());
    }
  }

  Optional<Long> digest() {
    return digest;
  }

  /** Returns this voter's state if it is the one that most voters have. */
  Optional<Bytes> document() {
    return own.filter(it -> digest.equals(common));
  }
}
