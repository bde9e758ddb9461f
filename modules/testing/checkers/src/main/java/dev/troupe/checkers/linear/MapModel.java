package dev.troupe.checkers.linear;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.checkers.history.Call;
import java.util.List;
import java.util.Optional;

/**
 * A map: {@code put v}, {@code append v}, {@code get → v}. Each call has a key, which is removed
 * first.
 *
 * <p>Strings that were put and appended may be read concatenated or as a list: {@code "ab"} or
 * {@code ["a" "b"]}. A missing key reads as null, an empty string or an empty list. The responses
 * to put and append are ignored.
 *
 * @param first the initial value of each key
 */
record MapModel(JsonNode first) implements SequenceModel {

  /**
   * A response that concatenates all parts. JSON escapes each character separately, so the parts
   * can be compared in their escaped form.
   *
   * @param joined the response as JSON, without its quotation marks
   */
  record GetJoined(String joined, Numbering values) {
    boolean matches(Sequence state) {
      int end = joined.length();
      for (int place = state.size() - 1; place >= 0; place--) {
        int part = state.get(place);
        if (!endsWith(part, end)) {
          return false;
        }
        end -= length(part);
      }
      return end == 0;
    }

    /**
     * Returns the longest value that is a prefix of the response, and the longest that is a suffix.
     */
    List<Integer> observes() {
      int first = Numbering.NOTHING;
      int last = Numbering.NOTHING;
      for (int part = 1; part < values.size(); part++) {
        int size = length(part);
        if (size > length(first) && endsWith(part, size)) {
          first = part;
        }
        if (size > length(last) && endsWith(part, joined.length())) {
          last = part;
        }
      }
      return first == last ? List.of(first) : List.of(first, last);
    }

    private boolean endsWith(int part, int end) {
      int size = length(part);
      return size >= 0 && joined.regionMatches(end - size, values.show(part), 1, size);
    }

    /** Returns the length without quotation marks; -1 if the value is not a string. */
    private int length(int part) {
      String text = values.show(part);
      return text.charAt(0) == '"' ? text.length() - 2 : -1;
    }
  }

  private static Sequence sequence(List<Integer> parts) {
    Sequence sequence = Sequence.empty();
    for (int part : parts) {
      sequence = sequence.append(part);
    }
    return sequence;
  }

  @Override
  public String name() {
    return "map";
  }

  @Override
  public Sequence initial(Numbering values) {
    return sequence(parts(first, values));
  }

  @Override
  public Optional<Action<Sequence>> read(Call call, Numbering values) {
    return switch (call.function()) {
      case "put" -> {
        List<Integer> parts = parts(call.argument(), values);
        yield Optional.of(Step.overwrite(parts, () -> sequence(parts)));
      }
      case "append" -> {
        if (call.argument().isNull()) {
          throw Answers.badArgument(this, call, "[key value] with a value to append");
        }
        yield Optional.of(SequenceModel.append(values.of(call.argument())));
      }
      case "get" -> Answers.of(call).map(answer -> get(answer, values));
      default -> throw Answers.unknownFunction(this, call, "get, put, append");
    };
  }

  private static Step<Sequence> get(JsonNode answer, Numbering values) {
    if (!answer.isTextual()) {
      return SequenceModel.readAll(parts(answer, values));
    }
    String text = answer.toString();
    var response = new GetJoined(text.substring(1, text.length() - 1), values);
    return Step.read("get", response, response::matches).observing(response::observes);
  }

  private static List<Integer> parts(JsonNode value, Numbering values) {
    if (value.isNull()) {
      return List.of();
    }
    return value.isArray() ? values.ofEach(value) : List.of(values.of(value));
  }
}
