package dev.troupe.checkers.linear;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.checkers.history.Call;
import java.util.List;
import java.util.Optional;

/**
 * A FIFO queue, initially empty: {@code enqueue v}, and {@code dequeue → v}, which returns null if
 * it is empty. A failed dequeue, which is how Jepsen's queues report being empty, is ignored. So is
 * the response to an enqueue.
 */
record QueueModel() implements Model<Sequence> {

  sealed interface Step extends Action<Sequence> {}

  record Enqueue(int value) implements Step {
    @Override
    public Optional<Sequence> apply(Sequence state) {
      return Optional.of(state.append(value));
    }

    @Override
    public List<Integer> brings() {
      return List.of(value);
    }
  }

  record Dequeue(int value) implements Step {
    @Override
    public Optional<Sequence> apply(Sequence state) {
      return state.size() > 0 && state.get(0) == value
          ? Optional.of(state.withoutFirst())
          : Optional.empty();
    }

    /** Dequeuing earlier changes no other response, because no other call can take this element. */
    @Override
    public boolean eager() {
      return true;
    }

    @Override
    public List<Integer> observes() {
      return List.of(value);
    }
  }

  record FoundEmpty() implements Step, ReadOnlyAction<Sequence> {
    @Override
    public Optional<Sequence> apply(Sequence state) {
      return state.size() == 0 ? Optional.of(state) : Optional.empty();
    }
  }

  /** A dequeue with an unknown response, which removes any first element. */
  record DequeueAny() implements Step {
    @Override
    public Optional<Sequence> apply(Sequence state) {
      return Optional.of(state.size() > 0 ? state.withoutFirst() : state);
    }
  }

  @Override
  public String name() {
    return "queue";
  }

  @Override
  public Sequence initial() {
    return Sequence.empty();
  }

  @Override
  public Optional<Action<Sequence>> read(Call call, Numbering values) {
    if (call.function().equals("enqueue")) {
      if (call.argument().isNull()) {
        throw Answers.badArgument(this, call, "a value other than null, which means empty");
      }
      return Optional.of(new Enqueue(values.of(call.argument())));
    }
    if (call.function().equals("dequeue")) {
      return Optional.of(
          Answers.of(call).map(said -> dequeue(said, values)).orElse(new DequeueAny()));
    }
    throw Answers.unknownFunction(this, call, "enqueue, dequeue");
  }

  private static Step dequeue(JsonNode answer, Numbering values) {
    return answer.isNull() ? new FoundEmpty() : new Dequeue(values.of(answer));
  }

  @Override
  public String show(Sequence state, Numbering values) {
    return StateFormat.sequence(state, values);
  }
}
