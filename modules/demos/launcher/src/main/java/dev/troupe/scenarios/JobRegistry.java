package dev.troupe.scenarios;

import dev.troupe.harness.cluster.NodeSpec;
import dev.troupe.harness.run.RandomFaults;
import dev.troupe.harness.script.Script;
import dev.troupe.harness.script.Vocabulary;
import dev.troupe.scenarios.application.ApplicationJob;
import dev.troupe.scenarios.stage.Job;
import dev.troupe.scenarios.stage.JobProvider;
import dev.troupe.scenarios.stage.RequestSchedule;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;

/** The registry of jobs, and of the names that a script can use with each. */
public final class JobRegistry {
  /** With this seed, which no range has, a user's application runs without any fault. */
  public static final long CALM_SEED = -1;

  private static final List<Job> JOBS =
      ServiceLoader.load(JobProvider.class, JobProvider.class.getClassLoader()).stream()
          .flatMap(it -> it.get().jobs().stream())
          .toList();

  /** The workloads of users, by the name of their class. */
  private static final Map<String, Job> OF_CLASSES = new ConcurrentHashMap<>();

  private JobRegistry() {}

  static Vocabulary vocabulary() {
    var kinds = new LinkedHashMap<String, Vocabulary.Words>();
    JOBS.forEach(job -> kinds.put(job.name(), words(job)));
    return new Vocabulary(kinds, name -> words(job(name)));
  }

  private static Vocabulary.Words words(Job job) {
    return new Vocabulary.Words(
        job.settings(),
        job.checks(),
        List.copyOf(job.reached().keySet()),
        job.tracePoints(),
        List.copyOf(job.twins().keySet()),
        roles(job),
        faults(job),
        job.isUsers());
  }

  private static List<String> faults(Job job) {
    var faults = new ArrayList<String>();
    if (job.settings().containsKey(RequestSchedule.TURNS)) {
      faults.add(Vocabulary.IDLE);
    }
    job.userCodeFaults().forEach(fault -> faults.add(fault.key()));
    return faults;
  }

  private static List<String> roles(Job job) {
    var roles = new ArrayList<String>();
    if (job.group().isPresent()) {
      roles.addAll(List.of("leader", "followers"));
    }
    roles.addAll(others(job));
    roles.add("all");
    if (job.isUsers() || !job.tracePoints().isEmpty()) {
      roles.add("there");
    }
    return roles;
  }

  /** Returns the nodes besides {@code node-1} to {@code node-N}. */
  private static List<String> others(Job job) {
    return job.others().stream().map(NodeSpec::id).toList();
  }

  /** Returns the script with this seed's random faults added. */
  public static Script swarmed(Script script, long seed) {
    return RandomFaults.over(script, others(job(script)), seed);
  }

  /**
   * Returns the script that a seed runs.
   *
   * @param swarm whether the seed adds random faults
   */
  public static Script ofSeed(Script script, long seed, boolean swarm) {
    if (isCalm(script, seed)) {
      return script.faults().isEmpty() ? script : script.withoutFaults();
    }
    return swarm ? swarmed(script, seed) : script;
  }

  /** Returns whether this is the {@link #CALM_SEED} of a user's application. */
  public static boolean isCalm(Script script, long seed) {
    return seed == CALM_SEED && job(script).isUsers();
  }

  /** Returns the job that the script's workload names. */
  public static Job job(Script script) {
    return job(script.workload().kind());
  }

  static Job job(String kind) {
    if (Vocabulary.isClass(kind)) {
      return OF_CLASSES.computeIfAbsent(kind, ApplicationJob::ofClass);
    }
    return JOBS.stream().filter(job -> job.name().equals(kind)).findFirst().orElseThrow();
  }
}
