package dev.troupe.scenarios.coordination.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.util.TreeMap;

/** Checks that each enqueued job is completed exactly once, even if workers crash. */
public final class EachJobDone extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    var done = new TreeMap<String, Integer>();
    var perhaps = new TreeMap<String, Integer>();
    for (Call complete : history.calls("complete")) {
      if (Values.possible(complete)) {
        (Values.ok(complete) ? done : perhaps)
            .merge(Fields.argument(complete).text("payload"), 1, Integer::sum);
      }
    }
    var findings = findings();
    var jobs = Values.succeeded(history, "enqueue");
    for (Call enqueue : jobs) {
      String payload = Fields.argument(enqueue).text("payload");
      int times = done.getOrDefault(payload, 0);
      if (times == 0 && !perhaps.containsKey(payload)) {
        findings.add("job %s was never completed", payload);
      } else if (times > 1) {
        findings.add("job %s was completed %d times", payload, times);
      }
    }
    if (jobs.isEmpty() || Values.succeeded(history, "drain").isEmpty()) {
      return unknown("%d jobs were enqueued, but no worker saw the queue drain", jobs.size());
    }
    return findings
        .ifBroken(
            "%d of %d jobs were not completed exactly once: %s",
            findings.count(), jobs.size(), findings.first())
        .elseHolds("%d jobs, each completed once", jobs.size());
  }
}
