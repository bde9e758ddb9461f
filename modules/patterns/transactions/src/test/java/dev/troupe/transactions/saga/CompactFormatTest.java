package dev.troupe.transactions.saga;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.troupe.core.idempotent.RequestKey;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;

/** The stored form of events and sagas from format version 6. */
class CompactFormatTest {
  private static final List<String> TEXTS =
      List.of("a", "order:17", "\u0000\u20ac\ud83d\ude00", "x".repeat(200));
  private static final Facts DATA = Facts.of("json", "{}");

  private final Random random = new Random(1);
  private boolean hadSucceeded;

  private <T> T oneOf(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  /** Fills every component, so a new one fails the tests until the format has it. */
  private Object any(Type type) {
    if (type instanceof ParameterizedType it) {
      var values =
          Stream.generate(() -> any(it.getActualTypeArguments()[0])).limit(random.nextInt(3));
      return it.getRawType() == List.class ? values.toList() : values.findFirst();
    }
    var plain = (Class<?>) type;
    return switch (plain.getSimpleName()) {
      case "String" -> oneOf(TEXTS);
      case "int" -> random.nextInt(Integer.MAX_VALUE);
      case "long" -> random.nextLong();
      case "boolean" -> random.nextBoolean();
      case "Instant" -> Instant.ofEpochSecond(8L * random.nextInt(), random.nextInt(1_000_000_000));
      case "RequestKey" -> RequestKey.of(oneOf(TEXTS));
      case "Facts" -> oneOf(List.of(Facts.NONE, DATA, DATA.with(oneOf(TEXTS), oneOf(TEXTS))));
      default ->
          plain.isEnum()
              ? oneOf(Arrays.asList(plain.getEnumConstants()))
              : plain.isSealed()
                  ? any(
                      oneOf(
                          Stream.of(plain.getPermittedSubclasses())
                              .sorted(Comparator.comparing(Class::getName))
                              .toList()))
                  : anyRecord(plain);
    };
  }

  private Object anyRecord(Class<?> type) {
    try {
      return type.getDeclaredConstructors()[0].newInstance(
          Stream.of(type.getRecordComponents()).map(this::anyComponent).toArray());
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(type.getName(), e);
    }
  }

  /** The checksum is older than these components, which it shows to be extensions. */
  private Object anyComponent(RecordComponent component) {
    return switch (component.getName()) {
      case "hadSucceeded" -> hadSucceeded;
      case "digest" -> null;
      default -> any(component.getGenericType());
    };
  }

  private static byte[] bytes(List<Saga.Event> events) {
    var to = new CompactWriter();
    events.forEach(it -> EventFormat.write(it, to, saga -> DATA));
    return to.toArray();
  }

  private static List<Saga.Event> events(byte[] bytes) {
    var read = new ArrayList<Saga.Event>();
    new EventBatch(bytes).forEach(saga -> DATA, read::add);
    return read;
  }

  private List<Saga.Event> anyEvents(int count) {
    return Stream.generate(() -> (Saga.Event) any(Saga.Event.class)).limit(count).toList();
  }

  @Test
  void valuesReadBackAndTheirBytesNeverChange() {
    var checksum = new CRC32();
    for (int i = 0; i < 500; i++) {
      var events = anyEvents(i % 10);
      var saga = (Progress) any(Progress.class);
      var outcome = (SagaSnapshot.Outcome) any(SagaSnapshot.Outcome.class);
      var summaries = List.of(saga.summary());
      assertThat(events(bytes(events))).isEqualTo(events);
      assertThat(SagaFormat.saga(SagaFormat.item(saga))).contains(saga);
      assertThat(SagaFormat.outcome(SagaFormat.item("k", outcome))).isEqualTo(outcome);
      assertThat(SagaFormat.summaries(SagaFormat.bytes(summaries))).isEqualTo(summaries);
      Stream.of(
              bytes(events),
              SagaFormat.item(saga).value(),
              SagaFormat.item("k", outcome).value(),
              SagaFormat.bytes(summaries))
          .forEach(checksum::update);
    }
    assertThat(checksum.getValue()).isEqualTo(3_961_814_826L);
  }

  @Test
  void successBeforeAFailedCompensationReadsBack() {
    hadSucceeded = true;
    for (int i = 0; i < 50; i++) {
      var saga = (Progress) any(Progress.class);
      assertThat(SagaFormat.saga(SagaFormat.item(saga))).contains(saga);
    }
  }

  @Test
  void damagedBytesCauseAnExceptionOrBoundedOutput() {
    for (int i = 0; i < 5_000; i++) {
      byte[] bytes = bytes(anyEvents(3));
      int from = random.nextInt(bytes.length);
      Arrays.fill(bytes, from, Math.min(bytes.length, from + 4), (byte) random.nextInt());
      Throwable thrown =
          catchThrowable(() -> assertThat(events(bytes)).hasSizeLessThan(bytes.length));
      assertThat(thrown == null || thrown instanceof RuntimeException).as("%s", thrown).isTrue();
    }
  }
}
