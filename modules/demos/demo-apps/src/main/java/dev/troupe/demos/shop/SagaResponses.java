package dev.troupe.demos.shop;

import dev.troupe.management.api.Response;
import dev.troupe.transactions.saga.Saga.Page;
import dev.troupe.transactions.saga.Saga.Standing;
import dev.troupe.transactions.saga.Saga.StepStanding;
import dev.troupe.transactions.saga.Saga.Summary;
import dev.troupe.transactions.saga.SagaStatus;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Sagas as clients see them. An order has the id of its saga. */
final class SagaResponses {

  private SagaResponses() {}

  static String state(SagaStatus status) {
    return status.name().toLowerCase(Locale.ROOT);
  }

  static Map<String, Object> standing(Standing saga) {
    var form =
        summary(
            new Summary(
                saga.id(),
                saga.definition(),
                saga.version(),
                saga.status(),
                saga.note(),
                saga.started(),
                saga.since(),
                saga.pastDeadline()));
    form.putAll(
        Response.object(
            "deadline",
            saga.deadline().map(Instant::toString),
            "facts",
            saga.facts().entries(),
            "steps",
            saga.steps().stream().map(SagaResponses::step).toList()));
    return form;
  }

  private static Map<String, Object> step(StepStanding step) {
    return Response.object(
        "step",
        step.name(),
        "at",
        step.participant(),
        "state",
        step.status().name().toLowerCase(Locale.ROOT).replace('_', '-'),
        "attempts",
        step.attempts(),
        "since",
        step.since().toString(),
        "note",
        step.note());
  }

  static Map<String, Object> page(Page page) {
    return page(page, page.sagas().stream().map(SagaResponses::summary).toList());
  }

  /**
   * @param sagas those of the page, with as much of each as is to be told
   */
  static Map<String, Object> page(Page page, List<Map<String, Object>> sagas) {
    var counts = new LinkedHashMap<String, Object>();
    page.counts().forEach((status, count) -> counts.put(state(status), count));
    return Response.object("counts", counts, "more", page.more(), "sagas", sagas);
  }

  static Map<String, Object> summary(Summary saga) {
    return Response.object(
        "id",
        saga.id().toString(),
        "definition",
        saga.definition(),
        "version",
        saga.version(),
        "state",
        state(saga.status()),
        "note",
        saga.note(),
        "started",
        saga.started().toString(),
        "since",
        saga.since().toString(),
        "past_deadline",
        saga.pastDeadline());
  }
}
