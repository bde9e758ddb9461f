package dev.troupe.transactions.saga;

import dev.troupe.core.Bytes;
import dev.troupe.core.codec.RequestDigest;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.passivation.Passivation.Item;
import dev.troupe.transactions.saga.SagaSnapshot.Outcome;
import java.time.Instant;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** The stored form of a saga in a row, and of summaries in a snapshot. */
final class SagaFormat {
  /** A status is stored as its index, so these lists may only grow at their ends. */
  static final List<SagaStatus> STATUSES =
      List.of(
          SagaStatus.RUNNING,
          SagaStatus.COMPENSATING,
          SagaStatus.PARKED,
          SagaStatus.COMPLETED,
          SagaStatus.COMPENSATED,
          SagaStatus.ABANDONED);

  private static final List<StepStatus> STEP_STATUSES =
      List.of(
          StepStatus.PENDING,
          StepStatus.DOING,
          StepStatus.DONE,
          StepStatus.REFUSED,
          StepStatus.UNKNOWN,
          StepStatus.COMPENSATING,
          StepStatus.COMPENSATION_FAILED,
          StepStatus.COMPENSATED);

  private static final int KEY_LIVES = 1;
  private static final int HAD_SUCCEEDED = 2;

  private SagaFormat() {}

  static Item item(Progress saga) {
    var to = new CompactWriter().flag(true);
    to.facts(saga.facts())
        .text(saga.definition())
        .number(saga.version())
        .time(saga.started())
        .optional(saga.deadline(), to::time)
        .flag(saga.pastDeadline())
        .flag(saga.turned())
        .number(STATUSES.indexOf(saga.status()))
        .text(saga.note())
        .time(saga.since())
        .list(saga.steps(), it -> write(it, saga.facts(), to));
    Instant due = saga.isWaiting() ? saga.wakesAt() : saga.since();
    return new Item(saga.id().client(), to.toArray(), due.toEpochMilli());
  }

  static Item item(String key, Outcome saga) {
    var to = new CompactWriter().flag(false);
    to.number(saga.version())
        .optional(Optional.ofNullable(saga.status()), it -> to.number(STATUSES.indexOf(it)))
        .text(saga.note())
        .number(saga.started())
        .optional(Optional.ofNullable(saga.result()), to::text)
        .number(saga.data());
    Optional.ofNullable(saga.digest())
        .ifPresent(it -> to.text(HexFormat.of().formatHex(it.bytes().array())));
    return new Item(key, to.toArray(), saga.finished());
  }

  private static void write(StepProgress step, Facts data, CompactWriter to) {
    to.text(step.name())
        .number(STEP_STATUSES.indexOf(step.status()))
        .optional(step.request(), it -> to.request(it, data))
        .number(step.attempts())
        .number((step.keyLives() ? KEY_LIVES : 0) | (step.hadSucceeded() ? HAD_SUCCEEDED : 0))
        .facts(step.results())
        .text(step.note())
        .time(step.since());
  }

  /** Returns false for an item of a page, which Pekko has serialized. */
  static boolean isOfRow(Item item) {
    return item.value()[0] == CompactWriter.VERSION;
  }

  /** Returns empty if the item is only an {@link #outcome}. */
  static Optional<Progress> saga(Item item) {
    var from = new CompactReader(item.value());
    return from.optional(from::facts)
        .map(
            data ->
                new Progress(
                    RequestKey.of(item.key()),
                    from.text(),
                    from.integer(),
                    data,
                    from.time(),
                    from.optional(from::time),
                    from.flag(),
                    from.flag(),
                    status(from),
                    from.text(),
                    from.time(),
                    from.list(() -> step(from, data))));
  }

  static Outcome outcome(Item item) {
    var from = new CompactReader(item.value());
    from.flag();
    return new Outcome(
        from.integer(),
        from.optional(() -> status(from)).orElse(null),
        from.text(),
        from.number(),
        item.due(),
        from.optional(from::text).orElse(null),
        from.number(),
        from.hasMore() ? new RequestDigest(new Bytes(HexFormat.of().parseHex(from.text()))) : null);
  }

  private static StepProgress step(CompactReader from, Facts data) {
    String name = from.text();
    StepStatus status = STEP_STATUSES.get(from.integer());
    Optional<Request> request = from.optional(() -> from.request(data));
    int attempts = from.integer();
    int flags = from.integer();
    return new StepProgress(
        name,
        status,
        request,
        attempts,
        (flags & KEY_LIVES) != 0,
        from.facts(),
        from.text(),
        from.time(),
        (flags & HAD_SUCCEEDED) != 0);
  }

  private static SagaStatus status(CompactReader from) {
    return STATUSES.get(from.integer());
  }

  static byte[] bytes(Collection<Saga.Summary> summaries) {
    var to = new CompactWriter();
    return to.list(
            summaries,
            it ->
                to.key(it.id())
                    .text(it.definition())
                    .number(it.version())
                    .number(STATUSES.indexOf(it.status()))
                    .text(it.note())
                    .time(it.started())
                    .time(it.since())
                    .flag(it.pastDeadline()))
        .toArray();
  }

  static List<Saga.Summary> summaries(byte[] bytes) {
    var from = new CompactReader(bytes);
    return from.list(
        () ->
            new Saga.Summary(
                from.key(),
                from.text(),
                from.integer(),
                status(from),
                from.text(),
                from.time(),
                from.time(),
                from.flag()));
  }
}
