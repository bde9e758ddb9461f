package dev.troupe.transactions.typedsaga;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.saga.Outline;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.ShardSurvey;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * Finds the steps to record for a version. Earlier releases recorded none, but may have left
 * unfinished sagas. They also let steps change under the same number. So this build's steps count
 * if they have been in use, and otherwise those of the latest saga.
 *
 * @param own the version as this build has it
 */
record EarlierSagas(Resender actor, Outline own) {

  /** Completes empty if no saga of the version is found. */
  CompletionStage<Optional<Outline>> outline() {
    return search(Optional.empty(), Optional.empty());
  }

  /** Samples one saga of each page, so only a build that contradicts them reads all pages. */
  private CompletionStage<Optional<Outline>> search(
      Optional<RequestKey> after, Optional<Saga.Standing> latest) {
    return SurveyQuery.versions(actor, Resender.TIMEOUT)
        .thenCompose(
            counts ->
                counts.stream().noneMatch(this::mayHaveOwnVersion)
                    ? completedStage(Optional.empty())
                    : pageAfter(after).thenCompose(page -> search(page, latest)));
  }

  private CompletionStage<Optional<Outline>> search(
      Saga.Page page, Optional<Saga.Standing> latest) {
    return sample(page)
        .thenCompose(
            sample -> {
              if (sample.map(EarlierSagas::steps).filter(own.steps()::equals).isPresent()) {
                return completedStage(Optional.of(own));
              }
              var next =
                  Stream.concat(latest.stream(), sample.stream())
                      .max(Comparator.comparing(Saga.Standing::started));
              return page.more()
                  ? search(Optional.of(page.sagas().getLast().id()), next)
                  : completedStage(
                      next.map(it -> new Outline(own.version(), steps(it), own.deadline())));
            });
  }

  private boolean mayHaveOwnVersion(ShardSurvey.Version counted) {
    return counted.unfinished() > 0
        && (counted.version() == own.version()
            || counted.version() == ShardSurvey.Version.UNCOUNTED);
  }

  private CompletionStage<Saga.Page> pageAfter(Optional<RequestKey> after) {
    return actor.ask(
        it -> new Saga.ListSagas(Optional.empty(), after, Saga.MOST_PER_PAGE, it),
        Resender.TIMEOUT,
        this::noReply);
  }

  /** Returns the page's latest saga of the version, unless that was evicted meanwhile. */
  private CompletionStage<Optional<Saga.Standing>> sample(Saga.Page page) {
    return page.sagas().stream()
        .filter(it -> it.version() == own.version())
        .max(Comparator.comparing(Saga.Summary::started))
        .map(it -> Sagas.find(actor, it.id()))
        .orElse(completedStage(Optional.empty()))
        .thenApply(saga -> saga.filter(it -> !it.steps().isEmpty()));
  }

  private static List<String> steps(Saga.Standing saga) {
    return saga.steps().stream().map(Saga.StepStanding::name).toList();
  }

  private UnavailableException noReply() {
    return new UnavailableException("The shards of %s did not reply".formatted(actor.target()));
  }
}
