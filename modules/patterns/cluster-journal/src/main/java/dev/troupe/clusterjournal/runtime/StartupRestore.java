package dev.troupe.clusterjournal.runtime;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import dev.troupe.clusterjournal.admin.SingleRunner;
import dev.troupe.clusterjournal.admin.Survey;
import dev.troupe.clusterjournal.backup.BackupSettings;
import dev.troupe.clusterjournal.backup.Blocking;
import dev.troupe.clusterjournal.backup.Chain;
import dev.troupe.clusterjournal.protocol.Admin.Catalog;
import dev.troupe.clusterjournal.protocol.Admin.ReadUse;
import dev.troupe.clusterjournal.protocol.Admin.Use;
import dev.troupe.clusterjournal.protocol.Stages;
import dev.troupe.clusterjournal.replica.LocalNode;
import dev.troupe.clusterjournal.replica.NodeInfo.Restore;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.Troupe;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.stream.javadsl.Source;
import org.apiguardian.api.API;

/**
 * Implements {@code restore-from}. It holds this node's requests back until the logs say that the
 * journal has data, and restores the file if they say that it has none. The groups themselves
 * reject the requests of nodes without the setting. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class StartupRestore implements LocalNode.Restores {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  private static final int SECONDS_PER_PROGRESS_LINE = 10;

  private final ActorSystem<?> system;
  private final JournalRuntime groups;
  private final Optional<Path> file;
  private final BackupSettings settings;
  private final Optional<RestoreSource> source;
  private final GroupSeeder seeder;
  private final SingleRunner runner;
  private final List<Runnable> recoveries = new ArrayList<>();
  private volatile boolean defersRecoveries;
  private volatile boolean isOpen;
  private volatile long reaches = Long.MAX_VALUE;

  /** Why this node cannot restore its files. */
  private volatile Optional<String> unusable = Optional.empty();

  private volatile boolean doubts;

  /** What this node's restore is doing, while it runs. */
  private volatile Optional<AtomicReference<String>> progress = Optional.empty();

  private long ticks;

  /** Whether the journal has data, and no restore is in its layout. */
  private volatile boolean isSkipped;

  /** Whether it was not restored by an older build either. */
  private volatile boolean wasNeverRestored;

  /** The point that the journal was restored to, if the settings name another. */
  private volatile Optional<Instant> otherPoint = Optional.empty();

  StartupRestore(ActorSystem<?> system, JournalRuntime groups, BackupSettings settings) {
    this.system = system;
    this.groups = groups;
    this.file = settings.restoreFrom();
    this.settings = settings;
    this.source =
        file.map(it -> new RestoreSource(it, settings.restoreTime(), groups.node().monotonic()));
    this.seeder = new GroupSeeder(system, groups);
    this.isOpen = file.isEmpty();
    this.defersRecoveries = file.isPresent();
    this.runner =
        new SingleRunner(
            groups.node(),
            info -> info.restore().filter(it -> it.reaches() >= reaches).flatMap(Restore::task),
            reason -> system.log().error("The backup could not be restored: {}", reason));
  }

  @Override
  public Optional<Restore> report() {
    var ignored =
        file.filter(any -> wasNeverRestored)
            .map(
                "troupe.cluster-journal.restore-from = %s was not restored, because the journal already had data. Remove the setting, or start all nodes with empty folders, restore-from and restore-to"
                    ::formatted);
    var problem = obstacle().or(() -> ignored).or(seeder::problem).or(this::ignoredTime);
    return file.isEmpty()
        ? problem.map(
            any ->
                new Restore(
                    problem, Optional.empty(), 0, false, Optional.empty(), seeder.loading()))
        : Optional.of(
            new Restore(
                problem,
                Optional.of(runner.state()).filter(task -> unusable.isEmpty()),
                reaches,
                doubts,
                Optional.of(target()),
                seeder.loading()));
  }

  private Optional<String> ignoredTime() {
    return otherPoint.map(
        it ->
            "troupe.cluster-journal.%s was not restored, because the journal was already restored to %s. Remove the restore settings, or stop all nodes and start them with empty folders"
                .formatted(target(), it));
  }

  private String target() {
    return settings
        .restoreTime()
        .map(it -> (settings.pausesCopy() ? "restore-to = " : "restore-until = ") + it)
        .orElse("the newest point");
  }

  @Override
  public boolean isExpected() {
    return file.isPresent() && !isSkipped;
  }

  /** This node's actors, leases and routes belong to a history that is lost. */
  @Override
  public void sawOtherJournal() {
    groups
        .catalog()
        .thenApply(it -> it.layout().journal())
        .thenAccept(
            journal -> {
              if (journal != 0 && journal != groups.placement().layout().journal()) {
                Troupe.get(system)
                    .shutDown(
                        "The cluster journal was restored or replaced while this node was running, so this node shuts down. Restart it");
              }
            });
  }

  @Override
  public void placementChanged() {
    groups.repository().learn(groups.placement().layout());
    groups.promotion().update();
  }

  @Override
  public void tick() {
    seeder.run();
    groups.promotion().update(); // repeats a read that has failed
    if (++ticks % SECONDS_PER_PROGRESS_LINE == 0) {
      progress.ifPresent(it -> system.log().info("The restore is {}", it.get()));
    }
  }

  void start() {
    if (file.isPresent()) {

      Runnable checking =
          () ->
              Source.tick(Duration.ZERO, POLL_INTERVAL, Done.getInstance())
                  .mapAsync(1, tick -> check().exceptionally(unavailable -> false))
                  .takeWhile(isSettled -> !isSettled)
                  .run(system);
      Actors.schedule(system, POLL_INTERVAL, checking);
    }
  }

  /**
   * Keeps a recovery's request out of a plugin, and so out of its circuit breaker, until the
   * journal has data. Failing it would not do: Cluster Sharding's coordinator does not restart its
   * store of remembered entities.
   *
   * @return whether the request will be sent to the plugin again later
   */
  boolean defers(Object request, ActorRef plugin, ActorRef sender) {
    return defers(() -> plugin.tell(request, sender));
  }

  /** The same wait, for a plugin that is not an actor. */
  CompletionStage<Done> allowsRecoveries() {
    var allowed = new CompletableFuture<Done>();
    if (!defers(() -> allowed.complete(Done.done()))) {
      allowed.complete(Done.done());
    }
    return allowed;
  }

  private boolean defers(Runnable recovery) {
    if (!defersRecoveries) {
      return false;
    }
    synchronized (this) {
      return defersRecoveries && recoveries.add(recovery);
    }
  }

  private void releaseRecoveries() {
    List<Runnable> released;
    synchronized (this) {
      defersRecoveries = false;
      released = List.copyOf(recoveries);
      recoveries.clear();
    }
    released.forEach(Runnable::run);
  }

  /** Returns why requests are held back, if they are. */
  public Optional<String> obstacle() {
    if (isOpen) {
      return Optional.empty();
    }
    String detail =
        unusable
            .or(() -> progress.map(it -> "This node is " + it.get()))
            .or(() -> runner.state().failure().map(it -> "The last attempt failed: " + it))
            .map(it -> ". " + it)
            .orElse("");
    return Optional.of(
        "requests are held back until the journal has data: troupe.cluster-journal.restore-from = %s%s"
            .formatted(file.orElseThrow(), detail));
  }

  /** Returns the extensions' groups that this node uses, and that lack their restored state. */
  public CompletionStage<List<String>> unrestoredGroups() {
    return seeder.unrestored();
  }

  /** Sends a request once the journal has data. Fails if that takes longer than its timeout. */
  <T> CompletionStage<T> whenRestored(Supplier<CompletionStage<T>> request) {
    return isOpen ? request.get() : await(request, groups.timeout());
  }

  private <T> CompletionStage<T> await(Supplier<CompletionStage<T>> request, Duration left) {
    Optional<String> obstacle = obstacle();
    if (obstacle.isEmpty()) {
      return request.get();
    }
    return left.isPositive()
        ? Patterns.after(POLL_INTERVAL, system, () -> await(request, left.minus(POLL_INTERVAL)))
        : failedStage(new IllegalStateException(obstacle.get()));
  }

  /** Returns whether nothing is left to do. */
  private CompletionStage<Boolean> check() {
    return groups
        .initialGroups()
        .thenCompose(count -> Stages.all(Stages.range(count), this::use))
        .thenCompose(
            uses ->
                isOpen && uses.stream().noneMatch(Use::restoring)
                    ? groups.catalog().thenApply(this::settle)
                    : restore().thenApply(any -> false));
  }

  /**
   * One group with data suffices, so another group's outage holds nothing back. A restore ends in a
   * group only after all groups have their data, and the others reject requests until it ends
   * there.
   */
  private CompletionStage<Use> use(int group) {
    return groups
        .read(group, new ReadUse())
        .thenApply(
            reply -> {
              Use use = (Use) reply;
              if (use.hasData() && !use.restoring()) {
                open();
              }
              return use;
            });
  }

  private synchronized void open() {
    if (!isOpen) {
      isOpen = true;
      releaseRecoveries();
      system
          .log()
          .info(
              "The journal has data, so restore-from = {} has no further effect",
              file.orElseThrow());
    }
  }

  private boolean settle(Catalog catalog) {
    isSkipped = catalog.layout().restored().isEmpty();
    wasNeverRestored =
        isSkipped && catalog.gaps().size() == 1 && catalog.gaps().getFirst().after() == 0;
    Blocking.run(system, () -> JournalRestore.deleteTemporaryFiles(system));
    catalog.layout().restoredPoint().ifPresent(it -> checkTime(Instant.ofEpochMilli(it.at())));
    return true;
  }

  private void checkTime(Instant restored) {
    Predicate<Instant> selectsIt =
        time -> Chain.selects(file.orElseThrow(), time, restored, settings.incrementInterval());
    Blocking.call(system, () -> settings.restoreTime().filter(selectsIt.negate()))
        .thenAccept(ignored -> otherPoint = ignored.map(any -> restored));
  }

  private CompletionStage<Done> restore() {
    return Blocking.call(system, source.orElseThrow()::look)
        .thenCompose(
            offer -> {
              reaches = offer.reaches();
              doubts = offer.doubts();
              if (offer.chain().isEmpty()) {
                unusable = offer.obstacle();
                return completedStage(Done.getInstance());
              }
              return groups.survey().thenCompose(survey -> restoreIfNewest(offer, survey));
            });
  }

  /**
   * Nodes that do not share their folder have different backups, so the one with the newest
   * restores. Files that cannot be read may be the newest, so they stop all nodes.
   */
  private CompletionStage<Done> restoreIfNewest(RestoreSource.Offer offer, Survey survey) {
    var all = survey.nodes().values().stream().flatMap(it -> it.restore().stream()).toList();
    unusable =
        all.stream()
            .flatMap(it -> it.target().stream())
            .filter(it -> !it.equals(target()))
            .findFirst()
            .map(
                it ->
                    "This node asks for %s, but another for %s: give all nodes the same settings"
                        .formatted(target(), it));
    boolean isNewest =
        unusable.isEmpty()
            && survey.nodes().keySet().containsAll(survey.members())
            && all.stream().allMatch(it -> it.reaches() <= reaches && !it.doubts());
    return isNewest ? runner.run(survey, () -> restore(offer)) : completedStage(Done.getInstance());
  }

  private CompletionStage<?> restore(RestoreSource.Offer offer) {
    Chain chain = offer.chain().orElseThrow();
    String what = file.orElseThrow() + chain.target().map(it -> " as of " + it.time()).orElse("");
    system.log().info("Verifying and restoring the backup {}", what);
    // A report can arrive after the end, so it must not set the field.
    var latest = new AtomicReference<>("reading the backup");
    progress = Optional.of(latest);
    var options =
        new JournalRestore.Options(settings.pausesCopy(), offer.fingerprint(), latest::set);
    return new JournalRestore(system, groups, file.orElseThrow(), chain, options)
        .run(it -> latest.set("committing the backup: %d events so far".formatted(it.events())))
        .whenComplete((content, failure) -> progress = Optional.empty())
        .thenAccept(
            it ->
                system
                    .log()
                    .info(
                        "Restored the backup {}: {} events of {} ids{}",
                        what,
                        it.events(),
                        it.ids(),
                        settings.pausesCopy()
                            ? ". The copy is paused until you run 'troupe journal promote'"
                            : ""));
  }
}
