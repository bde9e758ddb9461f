package dev.troupe.scenarios.coordination.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.util.ArrayList;
import java.util.TreeMap;

/** Checks that each enqueued job is completed exactly once, even if workers crash. */
public final class EachJobDone extends NamedChecker {
  public EachJobDone() {
    super("each-job-done");
  }

  @Override
  public CheckResult check(History history) {
    var done = new TreeMap<String, Integer>();
    var perhaps = new TreeMap<String, Integer>();
    for (Call complete : history.calls("complete")) {
      if (Values.possible(complete)) {
        (Values.ok(complete) ? done : perhaps)
            .merge(CoordinationHistory.argument(complete).text("payload"), 1, Integer::sum);
      }
    }
    var evidence = new ArrayList<String>();
    var jobs = CoordinationHistory.ok(history, "enqueue");
    for (Call enqueue : jobs) {
      String payload = CoordinationHistory.argument(enqueue).text("payload");
      int times = done.getOrDefault(payload, 0);
      if (times == 0 && !perhaps.containsKey(payload)) {
        evidence.add("job %s was never completed".formatted(payload));
      } else if (times > 1) {
        evidence.add("job %s was completed %d times".formatted(payload, times));
      }
    }
    if (jobs.isEmpty() || CoordinationHistory.ok(history, "drain").isEmpty()) {
      return unknown(
          "%d jobs were enqueued, but no worker saw the queue drain".formatted(jobs.size()));
    }
    return evidence.isEmpty()
        ? holds("%d jobs, each completed once".formatted(jobs.size()))
        : broken(
            "%d of %d jobs were not completed exactly once: %s"
                .formatted(evidence.size(), jobs.size(), evidence.getFirst()),
            evidence);
  }
}
