package dev.troupe.core.idempotent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.StoredForms;
import dev.troupe.core.idempotent.FirstAnswer.Snapshot;
import dev.troupe.core.idempotent.FirstAnswer.Stored;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Data of earlier versions is read with the same meaning. */
class FirstAnswerFormTest {

  @Test
  void readsVersion1() {
    var answer = new Stored(20, "", new byte[] {112, 97, 105, 100});
    var first = new FirstAnswer(new RequestKey("ada", 7), 99, answer, Instant.ofEpochSecond(1_000));
    List<Object> expected =
        List.of(
            first,
            new FirstAnswer(RequestKey.of("uuid"), 0, Stored.NONE, Instant.EPOCH),
            new Snapshot(answer, List.of(first), List.of(new RequestKey("ada", 6))));
    assertThat(StoredForms.read(getClass(), "version-1.txt", expected))
        .usingRecursiveComparison()
        .isEqualTo(expected);
  }
}
