package com.example.released;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The data of a saga. Each of its two lines has an article that no other order has. */
record Order(String id, Stage stage, List<Line> lines) {

  private static final int PER_STAGE = 5;

  record Line(String article, int quantity) {}

  /** Where the release left the saga. */
  enum Stage {
    SHIPPED,
    /** It was declined, and is compensated. */
    DECLINED,
    /** Its pivot has failed. */
    PARKED,
    /** It waits in its second round, and will get its approval. */
    WAITING,
    /** It waits in its second round, and will time out. */
    UNANSWERED,
    /** One of its parallel steps has succeeded, and the call of the other is open. */
    INSURING,
    /** Its first line is charged, and the call for the second is open. */
    CHARGING,
    /** The call of its second round is open. It will time out. */
    REMINDING,
    /** It was declined. Its second line is refunded, and the call for the first is open. */
    REFUNDING
  }

  static List<Order> all() {
    return at(Stage.values());
  }

  static List<Order> at(Stage... stages) {
    return Stream.of(stages)
        .flatMap(stage -> IntStream.range(0, PER_STAGE).mapToObj(it -> of(stage, it)))
        .toList();
  }

  private static Order of(Stage stage, int number) {
    String id = stage + "-€" + number; // pins the encoding of keys
    return new Order(id, stage, List.of(new Line(id + "a", 1), new Line(id + "b", 2)));
  }

  /** Returns the effect whose call the release made without learning the outcome, if any. */
  Optional<String> effectInDoubt() {
    return switch (stage) {
      case PARKED -> Optional.of("ship " + id);
      case INSURING -> Optional.of("insure " + id);
      case CHARGING -> Optional.of("charge " + lines.getLast().article());
      case REMINDING -> Optional.of("remind-2 " + id);
      case REFUNDING -> Optional.of("refund " + lines.getFirst().article());
      case SHIPPED, DECLINED, WAITING, UNANSWERED -> Optional.empty();
    };
  }
}
