package dev.troupe.checkers.linear;

import java.util.List;
import java.util.stream.IntStream;

/** A model whose state is a sequence of values, initially empty. */
interface SequenceModel extends Model<Sequence> {
  @Override
  default Sequence initial() {
    return Sequence.empty();
  }

  @Override
  default String show(Sequence state, Numbering values) {
    return values.show(IntStream.range(0, state.size()).map(state::get), state.size());
  }

  static Step<Sequence> append(int value) {
    return Step.update("append", value, state -> state.append(value), value);
  }

  /** Returns a read of the whole sequence. */
  static Step<Sequence> readAll(List<Integer> values) {
    return Step.<Sequence>read("read all", values, it -> it.consistsOf(values))
        .observing(() -> values);
  }
}
