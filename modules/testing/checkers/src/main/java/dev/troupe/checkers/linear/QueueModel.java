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
record QueueModel() implements SequenceModel {

  /** A dequeue with an unknown response, which removes any first element. */
  private static final Step<Sequence> DEQUEUE_ANY =
      Step.update("dequeue", "any", queue -> queue.size() > 0 ? queue.withoutFirst() : queue);

  @Override
  public String name() {
    return "queue";
  }

  @Override
  public Optional<Action<Sequence>> read(Call call, Numbering values) {
    if (call.function().equals("enqueue")) {
      if (call.argument().isNull()) {
        throw Answers.badArgument(this, call, "a value other than null, which means empty");
      }
      return Optional.of(SequenceModel.append(values.of(call.argument())));
    }
    if (call.function().equals("dequeue")) {
      return Optional.of(Answers.of(call).map(said -> dequeue(said, values)).orElse(DEQUEUE_ANY));
    }
    throw Answers.unknownFunction(this, call, "enqueue, dequeue");
  }

  /** Dequeuing earlier changes no other response, because no other call can take this element. */
  private static Step<Sequence> dequeue(JsonNode answer, Numbering values) {
    if (answer.isNull()) {
      return SequenceModel.readAll(List.of());
    }
    int value = values.of(answer);
    return Step.update("dequeue", value, Sequence::withoutFirst)
        .onlyIf(queue -> queue.size() > 0 && queue.get(0) == value)
        .observing(value)
        .eagerly();
  }
}
