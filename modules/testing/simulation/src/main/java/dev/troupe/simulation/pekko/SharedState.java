package dev.troupe.simulation.pekko;

import com.typesafe.config.Config;
import dev.troupe.core.calendar.SkippedTime;
import dev.troupe.simulation.database.DatabaseSetup;
import dev.troupe.simulation.network.Messages;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.pekko.dispatch.CachingConfig;
import org.apiguardian.api.API;

/**
 * State that all nodes of a run share. With ten thousand nodes, a copy per node would dominate
 * memory and defeat the processor's caches.
 */
@API(status = API.Status.INTERNAL)
public final class SharedState {

  private final Targets targets = new Targets();
  private final ActorLocations locations = new ActorLocations();
  private final Map<String, Config> dispatchers = new HashMap<>(); // never iterated
  private final Map<List<Object>, SharedMappers> mappersOfReleases = new HashMap<>(); // likewise
  private final WriteTrap writeTrap = new WriteTrap();
  private final HandledFailures handledFailures;
  private final StorageFailures storageFailures;
  private final ApplicationStreams streams;
  private final SkippedTime skipped = new SkippedTime();
  private final DatabaseSetup database;
  private final Codec codec;
  private final Checks checks;
  private boolean hasBoundHttp;
  private ActorRecorder recorder; // null unless the run is recorded
  private SharedMappers mappers; // created when the first node starts
  private final List<Class<? extends Throwable>> allowedFailures;

  /**
   * @param messages how messages pass between nodes
   * @param allowedFailures exceptions that may stop an actor without failing the run
   */
  public SharedState(
      Messages messages,
      List<Class<? extends Throwable>> allowedFailures,
      Checks checks,
      DatabaseSetup database) {
    this.checks = checks;
    this.database = database;
    codec = new Codec(messages, checks.frameSize());
    this.allowedFailures = List.copyOf(allowedFailures);
    handledFailures = new HandledFailures(this.allowedFailures);
    streams = new ApplicationStreams(handledFailures);
    storageFailures = new StorageFailures(handledFailures);
    database.database().activity().onFailure(handledFailures::add);
  }

  public DatabaseSetup database() {
    return database;
  }

  public SkippedTime skipped() {
    return skipped;
  }

  public StorageFailures storageFailures() {
    return storageFailures;
  }

  public HandledFailures handledFailures() {
    return handledFailures;
  }

  public ApplicationStreams streams() {
    return streams;
  }

  public boolean hasBoundHttp() {
    return hasBoundHttp;
  }

  void boundHttp() {
    hasBoundHttp = true;
  }

  public WriteTrap writeTrap() {
    return writeTrap;
  }

  public ActorLocations locations() {
    return locations;
  }

  /** Records the actors of all nodes. Call it before the first node starts. */
  public void recordWith(ActorRecorder actors) {
    recorder = actors;
  }

  ActorRecorder recorder() {
    return recorder;
  }

  SharedMappers mappers(Config config) {
    if (mappers == null) {
      mappers = SharedMappers.of(config);
    }
    return mappers.fits(config) ? mappers : mappers(config, SharedState.class.getClassLoader());
  }

  /** Returns the mappers of a release, which may have its own classes and Jackson settings. */
  SharedMappers mappers(Config config, ClassLoader classes) {
    Config settings = config.getConfig(SharedMappers.JACKSON);
    return mappersOfReleases.computeIfAbsent(
        List.of(settings, classes), first -> new SharedMappers(settings, classes));
  }

  Checks checks() {
    return checks;
  }

  Codec codec() {
    return codec;
  }

  List<Class<? extends Throwable>> allowedFailures() {
    return allowedFailures;
  }

  /** Returns one instance per dispatcher id. Pekko would keep a copy of the settings per node. */
  Config shared(Config dispatcher) {
    return dispatchers.computeIfAbsent(
        dispatcher.getString("id"), first -> new CachingConfig(dispatcher));
  }

  Targets targets() {
    return targets;
  }
}
