package dev.troupe.consensus.extension;

import dev.troupe.consensus.extension.RecordCodec.Reply;
import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.ReplicatedState;
import dev.troupe.consensus.state.Step;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.text.Texts;
import java.util.Optional;

/** Applies the commands that a log holds below feature level 3. Their meaning must not change. */
@SuppressWarnings("unchecked") // the codec admits only the requests of this state
record RecordState<S extends Record>(S value) implements ReplicatedState<RecordState<S>> {

  record Write<S>(RecordMachine.Command<S, ?> command) implements Ask.Change<Reply> {}

  record Read<S>(RecordMachine.Query<S, ?> query) implements Ask<Reply> {}

  @Override
  public Step<RecordState<S>> apply(Ask.Change<?> change, long millis) {
    try {
      var result = ((Write<S>) change).command().applyTo(value);
      return Step.of(new RecordState<>(result.state()), Reply.of(result.reply()));
    } catch (Exception | AssertionError e) { // Other errors need not occur on all members.
      return Step.of(this, refusal(e));
    }
  }

  @Override
  public Optional<?> answer(Ask<?> question) {
    return Callbacks.call(
        () -> Optional.of(Reply.of(((Read<S>) question).query().answer(value))),
        e -> Optional.of(refusal(e)));
  }

  static Ask.Refusal refusal(Throwable cause) {
    boolean isMeant = cause instanceof RejectedException && cause.getMessage() != null;
    return new Ask.Refusal(Texts.cut(isMeant ? cause.getMessage() : cause.toString(), 1_000));
  }
}
