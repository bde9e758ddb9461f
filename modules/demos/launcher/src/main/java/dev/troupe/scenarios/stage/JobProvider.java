package dev.troupe.scenarios.stage;

import java.util.List;

/** The workloads that a jar offers by name. The launcher finds it with {@code ServiceLoader}. */
public interface JobProvider {
  List<Job> jobs();
}
