package dev.troupe.transactions.typedsaga;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.RecordedSteps;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.transactions.placement.Placement;
import dev.troupe.transactions.saga.DefinitionCatalog.Consult;
import dev.troupe.transactions.saga.DefinitionCatalog.Found;
import dev.troupe.transactions.saga.Outline;
import dev.troupe.transactions.saga.SagaDefinition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Compares this build's versions of a definition with those in the journal, and records the one
 * that it starts. No saga starts before that. A record never changes, so one answer is enough.
 * Thread-safe.
 */
final class VersionCheck implements SagaStarts.Version {
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);

  private final Placement placement;
  private final List<SagaDefinition> definitions;
  private final String name;
  private final Outline started;

  /** The differences from the records, by version; null until they are known. */
  private volatile SortedMap<Integer, String> differences;

  private CompletableFuture<Found> attempt;

  /**
   * @param definitions first the one that this build starts
   */
  VersionCheck(Placement placement, List<SagaDefinition> definitions) {
    this.placement = placement;
    this.definitions = definitions;
    this.name = definitions.getFirst().name();
    this.started = Outline.of(definitions.getFirst());
  }

  /** Checks in the background, so that a contradiction is logged when the node starts. */
  void run() {
    check()
        .whenComplete(
            (found, failure) -> {
              if (differences == null && !placement.isDraining()) {
                Actors.schedule(placement.system(), RETRY_INTERVAL, this::run);
              }
            });
  }

  @Override
  public CompletionStage<Optional<Outline>> outline() {
    return check()
        .handle((found, noReply) -> Optional.ofNullable(found))
        .thenApply(found -> found.map(it -> unlessRefused(started)));
  }

  boolean isRefused() {
    return differences != null && !differences.isEmpty();
  }

  /** Returns the versions that this build has, unless they contradict their records. */
  List<Integer> runnableVersions() {
    return versions().stream()
        .filter(it -> differences == null || !differences.containsKey(it))
        .toList();
  }

  private List<Integer> versions() {
    return definitions.stream().map(SagaDefinition::version).toList();
  }

  private Outline unlessRefused(Outline outline) {
    if (isRefused()) {
      throw new UnavailableException(
          "This build starts no saga '%s': %s"
              .formatted(name, differences.firstEntry().getValue()));
    }
    return outline;
  }

  private synchronized CompletionStage<Found> check() {
    if (attempt == null || (attempt.isDone() && differences == null)) {
      attempt =
          Resender.call(placement, "saga-" + name, this::consultAndRecord)
              .thenApply(this::compare)
              .toCompletableFuture();
    }
    return attempt;
  }

  private CompletionStage<Found> consultAndRecord(Resender actor) {
    return consult(actor, Optional.empty())
        .thenCompose(
            found ->
                found.version(started.version()).isEmpty()
                    ? new EarlierSagas(actor, started)
                        .outline()
                        .thenCompose(it -> consult(actor, Optional.of(it)))
                    : CompletableFuture.completedStage(found));
  }

  private CompletionStage<Found> consult(Resender actor, Optional<Outline> proposal) {
    return actor.ask(it -> new Consult(versions(), proposal, it), Resender.TIMEOUT, this::noReply);
  }

  private Found compare(Found found) {
    var all = new TreeMap<Integer, String>();
    for (SagaDefinition own : definitions) {
      found
          .version(own.version())
          .flatMap(it -> RecordedSteps.difference(own.version(), it.steps(), own.steps()))
          .ifPresent(it -> all.put(own.version(), it));
    }
    differences = all;
    var trace = Troupe.get(placement.system()).node().trace();
    all.values()
        .forEach(it -> trace.emit("saga-version-refused", "definition", name, "reason", it));
    return found;
  }

  private UnavailableException noReply() {
    return SagaStarts.noCatalog(name);
  }
}
