package dev.troupe.scenarios.application;

import dev.troupe.core.settings.SettingsException;
import dev.troupe.harness.recording.Marks;
import dev.troupe.harness.script.Workload.Setting;
import dev.troupe.scenarios.stage.FixedRateClients;
import dev.troupe.scenarios.stage.Job;
import dev.troupe.simulation.fault.UserCodeFault;
import dev.troupe.simulation.pekko.PersistenceHooks;
import dev.troupe.workload.Definition;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/** Makes a job of a class that implements {@link dev.troupe.workload.Workload}. */
public final class ApplicationJob {
  /** How reports draw the events that every application has. */
  public static final Marks MARKS =
      Marks.GENERAL
          .unlisted(ApplicationClients.CALL_ENDED, PersistenceHooks.OUTAGE)
          .unlisted("entity-stopped", "singleton-stopped")
          .line("an entity starts", RunningActors.ENTITY_STARTED);

  private ApplicationJob() {}

  /** Returns the class, if it is on the class path. A nested class may follow a dot. */
  public static Optional<Class<?>> load(String name) {
    try {
      return Optional.of(Class.forName(name, false, ApplicationJob.class.getClassLoader()));
    } catch (ClassNotFoundException e) {
      return name.contains(".")
          ? load(name.replaceFirst("\\.([^.]*)$", "\\$$1"))
          : Optional.empty();
    }
  }

  /**
   * Returns the job of a class that a script names.
   *
   * @throws SettingsException if the class is missing or invalid
   */
  public static Job ofClass(String name) {
    Class<?> type =
        load(name)
            .orElseThrow(
                () ->
                    new SettingsException(
                        "the workload %s is not on the class path: give the class's full name, with its package"
                            .formatted(name)));
    return of(name, type).userCodeFaults(UserCodeFault.values());
  }

  /** Returns the job with the name that scripts use for it. */
  public static Job of(String name, Class<?> workload) {
    Definition<?> definition = Definition.of(workload);
    var settings = new ApplicationSettings(definition);
    Job job =
        new Job(name, context -> new ApplicationClients(Definition.of(workload), context))
            .application(new ApplicationNodes(workload, settings), definition.expectations())
            .settings(FixedRateClients.SETTINGS)
            .settings(Map.of(ApplicationClients.TIMEOUT, Setting.DURATION))
            .settings(Map.of(ApplicationNodes.JVM_OPTIONS, Setting.TEXT))
            .fewest(settings.fewestNodes())
            .marks(MARKS);
    definition.schema().ifPresent(it -> job.sharing(schema(workload, it)));
    return job;
  }

  private static String schema(Class<?> workload, String resource) {
    try (InputStream sql = workload.getClassLoader().getResourceAsStream(resource)) {
      if (sql == null || load("org.h2.Driver").isEmpty()) {
        throw new SettingsException(
            "the shared database of %s needs %s on the class path"
                .formatted(workload.getName(), sql == null ? resource : "com.h2database:h2"));
      }
      return new String(sql.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
