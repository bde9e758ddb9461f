package dev.troupe.checkers.linear;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.troupe.checkers.history.Call;
import java.util.List;
import java.util.Optional;

/**
 * A lock, initially free: {@code acquire}, {@code release}. Arguments and responses are ignored.
 *
 * <p>With {@code mutex}, as in Jepsen, any process may release it. With {@code owned-mutex}, only
 * the holder may. That requires a process to keep its number after an unknown outcome, so it does
 * not fit histories recorded by Jepsen.
 */
record MutexModel(String name, boolean owned) implements Model<Integer> {
  private static final int FREE = -1;
  private static final int ANYBODY = 0;

  @Override
  public Integer initial() {
    return FREE;
  }

  @Override
  public Optional<Action<Integer>> read(Call call, Numbering values) {
    int holder = owned ? call.invocation().process() : ANYBODY;
    return switch (call.function()) {
      case "acquire" -> Optional.of(change(FREE, holder, values));
      case "release" -> Optional.of(change(holder, FREE, values));
      default -> throw Answers.unknownFunction(this, call, "acquire, release");
    };
  }

  private Step<Integer> change(int from, int to, Numbering values) {
    return Step.<Integer>update("change", List.of(from, to), state -> to, valueOf(to, values))
        .onlyIf(state -> state == from)
        .observing(valueOf(from, values));
  }

  /** States count as values, so that minimizing keeps the acquire of every remaining release. */
  private int valueOf(int state, Numbering values) {
    return state == FREE ? Numbering.NOTHING : values.of(TextNode.valueOf(show(state, values)));
  }

  @Override
  public String show(Integer state, Numbering values) {
    if (state == FREE) {
      return "free";
    }
    return owned ? "held by process " + state : "held";
  }
}
