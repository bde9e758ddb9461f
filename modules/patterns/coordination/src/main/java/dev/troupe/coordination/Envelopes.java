package dev.troupe.coordination;

import dev.troupe.consensus.replicatedlog.Deferral;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Ask.Change;
import dev.troupe.consensus.state.Batch;
import dev.troupe.consensus.state.Step;
import dev.troupe.coordination.LeaderCommands.Context;
import dev.troupe.coordination.LeaderCommands.Prepared;
import dev.troupe.coordination.config.Key;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.coordination.lease.Lease;
import dev.troupe.coordination.lock.Lock;
import dev.troupe.core.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Applies the commands that contain other commands. */
final class Envelopes {

  /** From the outside in. An envelope may contain only those after it. */
  private static final List<Class<?>> ORDER =
      List.of(Prepared.class, Batch.Changes.class, Requests.Once.class);

  /** A batch ends before the reply that would take it past this size. */
  private static final int MAX_BATCH_REPLY_BYTES = 64 << 10;

  private Envelopes() {}

  /** Returns a command that this envelope may contain, or nothing. */
  static Optional<Change<?>> open(Change<?> envelope, Bytes content) {
    try {
      return CoordinationState.CODEC.message(content.array()) instanceof Change<?> change
              && !ORDER
                  .subList(0, ORDER.indexOf(envelope.getClass()) + 1)
                  .contains(change.getClass())
          ? Optional.of(change)
          : Optional.empty();
    } catch (RuntimeException unreadable) {
      return Optional.empty();
    }
  }

  static Step<CoordinationState> apply(CoordinationState before, Prepared prepared, long time) {
    Context context = prepared.context();
    var dated = context.date() == 0 ? before : before.with(before.jobs().at(context.date(), time));
    var step = applyContent(dated, open(prepared, prepared.command()), time, context);
    return step.reply() instanceof Deferral ? Step.of(before, step.reply()) : step;
  }

  private static Step<CoordinationState> applyContent(
      CoordinationState state, Optional<Change<?>> content, long time, Context context) {
    return content
        .map(it -> state.apply(it, time, context))
        .orElseGet(() -> Step.refused(state, "this is not a command"));
  }

  static Step<CoordinationState> apply(
      CoordinationState before, Batch.Changes batch, long time, Context context) {
    var steps = new Steps();
    var replies = new ArrayList<Bytes>();
    CoordinationState state = before;
    int space = MAX_BATCH_REPLY_BYTES;
    for (Bytes encoded : batch.all()) {
      var step = applyContent(state, open(batch, encoded), time, context);
      Optional<byte[]> reply =
          step.reply() instanceof Deferral ? Optional.empty() : encode(step.reply(), space);
      if (reply.isEmpty()) {
        break;
      }
      state = steps.take(step);
      replies.add(new Bytes(reply.get()));
      space -= reply.get().length;
    }
    var all = steps.endingIn(state).replying(new Batch.Replies(replies));
    return all.touching(all.touched().stream().distinct().toList());
  }

  /** The client sends a change again alone if its reply cannot be part of the batch's. */
  private static Optional<byte[]> encode(Object reply, int maxBytes) {
    try {
      return CoordinationState.CODEC.bytesWithin(reply, maxBytes);
    } catch (IllegalArgumentException unencodable) {
      return Optional.empty();
    }
  }

  static Step<CoordinationState> apply(
      CoordinationState state, Requests.Once once, long time, Context context) {
    // A build without feature level 4 cannot decode its commands, and must decide the same.
    int level = Math.max(state.featureLevel(), FeatureLevel.LEVEL_3);
    Optional<Change<?>> command =
        open(once, once.command()).filter(it -> it.requiredFeatureLevel() <= level);
    if (command.isEmpty()) {
      return Step.refused(
          state,
          "the request under this idempotency key is not a command of the group's feature level");
    }
    return switch (state.keyStore().find(once.key(), time, context.rows())) {
      case KeyStore.Unread unread -> Step.of(state, Deferral.INSTANCE);
      case KeyStore.Used(var first) when first.isFor(once) ->
          Step.of(state, CoordinationState.CODEC.message(first.reply().array()));
      case KeyStore.Used other -> Step.of(state, new Requests.KeyReused());
      case KeyStore.Unused _ -> applyFirst(state, once, command.get(), time, context);
    };
  }

  private static Step<CoordinationState> applyFirst(
      CoordinationState state, Requests.Once once, Change<?> command, long time, Context context) {
    var step = state.apply(command, time, context);
    if (step.reply() instanceof Ask.Refusal || step.reply() instanceof Deferral) {
      return step;
    }
    var reply = new Bytes(CoordinationState.CODEC.bytes(step.reply()));
    var recorded =
        step.state()
            .keyStore()
            .plus(once.storableAt(state.featureLevel()), reply, time, context.keyMillis());
    if (recorded.reply() instanceof Ask.Refusal refusal) {
      return freesResources(state, command, step.reply())
          ? step
          : Step.of(state, step.state().stored().rows().isFull() ? Deferral.INSTANCE : refusal);
    }
    var steps = new Steps();
    var next = steps.take(step).with(steps.take(recorded));
    return steps.endingIn(next).replying(step.reply());
  }

  /** Such a command is applied even when its idempotency key cannot be recorded. */
  private static boolean freesResources(CoordinationState state, Change<?> command, Object reply) {
    if (reply instanceof Lock.Released(int left) && state.featureLevel() >= FeatureLevel.LEVEL_2) {
      return left == 0; // the retry of an inner release would release the outer acquisition
    }
    return command instanceof Lease.Revoke
        || command instanceof Lock.Release
        || (command instanceof Job.Command<?> && !(command instanceof Job.Enqueue))
        || (command instanceof Key.Write write
            && write.then().stream().allMatch(operation -> operation.value().isEmpty()));
  }
}
