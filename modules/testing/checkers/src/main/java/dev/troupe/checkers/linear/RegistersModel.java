package dev.troupe.checkers.linear;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.checkers.form.Keys;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Several registers with transactions: {@code txn [["r" k v] ["w" k v] …]}. The steps run
 * atomically and in order, so a read sees the transaction's own writes. The response is the same
 * list with the read values filled in. {@code read} and {@code write} may replace {@code r} and
 * {@code w}, as in Knossos' multi-register.
 *
 * @param first the initial value of every register, or an object with one value per name
 */
record RegistersModel(JsonNode first) implements Model<PersistentArray> {

  /** A cell is 0 until its register is written, and then the value's number plus this. */
  private static final int WRITTEN = 1;

  /**
   * One step of a transaction.
   *
   * @param first the register's initial value, for a read
   */
  record Micro(boolean writes, int register, int value, int first) {}

  record Transaction(List<Micro> steps) implements Action<PersistentArray> {

    @Override
    public Optional<PersistentArray> apply(PersistentArray state) {
      PersistentArray after = state;
      for (Micro step : steps) {
        if (step.writes) {
          after = after.with(step.register, step.value + WRITTEN);
        } else if (held(after, step) != step.value) {
          return Optional.empty();
        }
      }
      return Optional.of(after);
    }

    private static int held(PersistentArray state, Micro step) {
      int cell = state.get(step.register);
      return cell == 0 ? step.first : cell - WRITTEN;
    }

    @Override
    public boolean eager() {
      return steps.stream().noneMatch(Micro::writes);
    }

    @Override
    public List<Integer> observes() {
      return steps.stream()
          .filter(step -> !step.writes)
          .map(step -> step.value == step.first ? Numbering.NOTHING : step.value)
          .toList();
    }

    @Override
    public List<Integer> brings() {
      return steps.stream().filter(Micro::writes).map(Micro::value).toList();
    }
  }

  @Override
  public String name() {
    return "registers";
  }

  @Override
  public PersistentArray initial() {
    return PersistentArray.empty();
  }

  @Override
  public Optional<Action<PersistentArray>> read(Call call, Numbering values) {
    List<Micro> steps = new ArrayList<>();
    Optional<JsonNode> answer = Answers.of(call);
    answer.ifPresent(said -> refuseOther(call, said));
    for (int i = 0; i < checked(call).size(); i++) {
      JsonNode asked = call.argument().get(i);
      int register = values.of(asked.get(1));
      if (writes(asked)) {
        steps.add(new Micro(true, register, values.of(asked.get(2)), Numbering.NOTHING));
      } else if (answer.isPresent()) {
        JsonNode before = first.isObject() ? first.path(asked.get(1).asText()) : first;
        int value = values.of(answer.get().get(i).get(2));
        steps.add(new Micro(false, register, value, values.of(before)));
      }
    }
    return steps.isEmpty() ? Optional.empty() : Optional.of(new Transaction(List.copyOf(steps)));
  }

  @Override
  public List<String> touches(Call call) {
    return checked(call).valueStream().map(micro -> Keys.shown(micro.get(1))).toList();
  }

  @Override
  public String show(PersistentArray state, Numbering values) {
    return state
        .places()
        .mapToObj(place -> values.show(place) + "=" + values.show(state.get(place) - WRITTEN))
        .toList()
        .toString();
  }

  private JsonNode checked(Call call) {
    if (!call.function().equals("txn")) {
      throw Answers.unknownFunction(this, call, "txn");
    }
    JsonNode micros = call.argument();
    boolean wellFormed = micros.isArray();
    for (JsonNode micro : micros) {
      wellFormed &= micro.isArray() && micro.size() == 3 && (writes(micro) || reads(micro));
    }
    if (!wellFormed) {
      throw Answers.badArgument(this, call, "a list of [\"r\" k v] and [\"w\" k v]");
    }
    return micros;
  }

  private void refuseOther(Call call, JsonNode answer) {
    JsonNode asked = checked(call);
    boolean fits = answer.isArray() && answer.size() == asked.size();
    for (int i = 0; fits && i < asked.size(); i++) {
      JsonNode said = answer.get(i);
      fits = said.size() == 3 && sameTarget(said, asked.get(i));
    }
    if (!fits) {
      throw Answers.badAnswer(this, call, answer, "the transaction with its reads filled in");
    }
  }

  private static boolean sameTarget(JsonNode a, JsonNode b) {
    return writes(a) == writes(b)
        && Values.key(a.get(1)).equals(Values.key(b.get(1)))
        && (!writes(a) || Values.key(a.get(2)).equals(Values.key(b.get(2))));
  }

  private static boolean writes(JsonNode micro) {
    return named(micro, "w", "write");
  }

  private static boolean reads(JsonNode micro) {
    return named(micro, "r", "read");
  }

  private static boolean named(JsonNode micro, String... names) {
    return Stream.of(names).anyMatch(name -> name.equals(micro.path(0).textValue()));
  }
}
