package dev.troupe.scenarios.coordination.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.util.List;

/** Checks that each enqueued job is completed exactly once, even if workers crash. */
public final class EachJobDone extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    var completions =
        Values.grouped(history.calls("complete"), it -> Fields.argument(it).text("payload"));
    var findings = findings();
    int uncertain = 0;
    var jobs = Values.succeeded(history, "enqueue");
    for (Call enqueue : jobs) {
      String payload = Fields.argument(enqueue).text("payload");
      var attempts = completions.getOrDefault(payload, List.of());
      long times = attempts.stream().filter(Values::ok).count();
      if (attempts.stream().noneMatch(Values::possible)) {
        findings.add("job %s was never completed", payload);
      } else if (times > 1) {
        findings.add("job %s was completed %d times", payload, times);
      } else if (times == 0) {
        uncertain++;
      }
    }
    if (jobs.isEmpty() || Values.succeeded(history, "drain").isEmpty()) {
      return unknown("%d jobs were enqueued, but no worker saw the queue drain", jobs.size());
    }
    return findings
        .ifBroken(
            "%d of %d jobs were not completed exactly once: %s",
            findings.count(), jobs.size(), findings.first())
        .skip(uncertain, "jobs whose completion got no response")
        .elseHolds(
            jobs.size() - uncertain, "%d jobs, each completed once", jobs.size() - uncertain);
  }
}
