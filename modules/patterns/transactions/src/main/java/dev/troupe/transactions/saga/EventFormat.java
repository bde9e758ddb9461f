package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import java.time.Instant;
import java.util.function.Function;

/**
 * The stored form of an event in an {@link EventBatch}: its saga, its time, the number of its type,
 * and its other fields.
 */
final class EventFormat {
  private EventFormat() {}

  static void write(Saga.Event event, CompactWriter to, Function<RequestKey, Facts> dataOf) {
    to.key(event.saga()).time(event.at());
    switch (event) {
      case Saga.SagaStarted it ->
          to.number(0)
              .text(it.definition())
              .number(it.version())
              .facts(it.facts())
              .list(it.steps(), to::text)
              .optional(it.deadline(), to::time);
      case Saga.StepDecided it ->
          to.number(1).text(it.step()).request(it.request(), dataOf.apply(it.saga()));
      case Saga.StepRetried it -> to.number(2).text(it.step()).number(it.attempt());
      case Saga.StepDone it -> to.number(3).text(it.step()).facts(it.results());
      case Saga.StepRefused it -> to.number(4).text(it.step()).text(it.reason());
      case Saga.StepUnknown it ->
          to.number(5).text(it.step()).text(it.reason()).flag(it.keyLives());
      case Saga.SagaTurned it -> to.number(6).text(it.reason());
      case Saga.CompensationDecided it ->
          to.number(7).text(it.step()).request(it.request(), dataOf.apply(it.saga()));
      case Saga.CompensationDone it -> to.number(8).text(it.step());
      case Saga.CompensationFailed it ->
          to.number(9).text(it.step()).text(it.reason()).flag(it.keyLives());
      case Saga.DeadlinePassed it -> to.number(10);
      case Saga.SagaParked it -> to.number(11).text(it.reason());
      case Saga.SagaResumed it -> to.number(12).text(it.by()).list(it.again(), to::text);
      case Saga.SagaAbandoned it -> to.number(13).text(it.by()).text(it.reason());
      case Saga.SagaEnded it -> to.number(14).number(SagaFormat.STATUSES.indexOf(it.outcome()));
    }
  }

  static Saga.Event read(CompactReader from, Function<RequestKey, Facts> dataOf) {
    RequestKey saga = from.key();
    Instant at = from.time();
    int type = from.integer();
    return switch (type) {
      case 0 ->
          new Saga.SagaStarted(
              saga,
              from.text(),
              from.integer(),
              from.facts(),
              from.list(from::text),
              from.optional(from::time),
              at);
      case 1 -> new Saga.StepDecided(saga, from.text(), from.request(dataOf.apply(saga)), at);
      case 2 -> new Saga.StepRetried(saga, from.text(), from.integer(), at);
      case 3 -> new Saga.StepDone(saga, from.text(), from.facts(), at);
      case 4 -> new Saga.StepRefused(saga, from.text(), from.text(), at);
      case 5 -> new Saga.StepUnknown(saga, from.text(), from.text(), from.flag(), at);
      case 6 -> new Saga.SagaTurned(saga, from.text(), at);
      case 7 ->
          new Saga.CompensationDecided(saga, from.text(), from.request(dataOf.apply(saga)), at);
      case 8 -> new Saga.CompensationDone(saga, from.text(), at);
      case 9 -> new Saga.CompensationFailed(saga, from.text(), from.text(), from.flag(), at);
      case 10 -> new Saga.DeadlinePassed(saga, at);
      case 11 -> new Saga.SagaParked(saga, from.text(), at);
      case 12 -> new Saga.SagaResumed(saga, from.text(), from.list(from::text), at);
      case 13 -> new Saga.SagaAbandoned(saga, from.text(), from.text(), at);
      case 14 -> new Saga.SagaEnded(saga, SagaFormat.STATUSES.get(from.integer()), at);
      default ->
          throw new IllegalStateException(
              "The saga %s has an event of the unknown type %d: use the build that wrote it"
                  .formatted(saga, type));
    };
  }
}
