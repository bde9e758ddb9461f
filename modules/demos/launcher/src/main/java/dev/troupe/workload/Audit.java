package dev.troupe.workload;

import dev.troupe.checkers.history.HistoryRecorder;
import dev.troupe.workload.Subject.OnEntity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** One round of the audit: makes each read on every node, and retries it until it succeeds. */
final class Audit {
  private static final Duration RETRY_AFTER = Duration.ofMillis(250);

  private final Transport transport;
  private final List<Consumer<Session>> reads = new ArrayList<>();
  private final List<Call<?, ?>> results = new ArrayList<>();
  private final SortedMap<String, Call<?, ?>> failing = new TreeMap<>();
  private final Set<String> ids = new TreeSet<>();
  private final Consumer<Call<?, ?>> onEnd;
  private Runnable onComplete = () -> {};
  private int openNodes;
  private boolean isCancelled;

  Audit(Plan<?> plan, Run run, Transport transport, Consumer<Call<?, ?>> onEnd) {
    this.transport = transport;
    this.onEnd = onEnd;
    plan.audits.forEach(it -> add(it, run));
  }

  private <I> void add(Plan.Audit<I> audit, Run run) {
    Collection<I> arguments = audit.arguments().apply(run);
    for (I argument : arguments.stream().distinct().toList()) {
      var json = Payloads.parse(Payloads.write(argument, audit.operation().argument));
      OnEntity.candidates(audit.operation().name(), json).forEach(it -> ids.add(it.entity()));
      reads.add(session -> session.call(audit.operation(), argument));
    }
  }

  /** Returns the texts and numbers in the arguments of the reads, as JSON. */
  Set<String> ids() {
    return ids;
  }

  void start(HistoryRecorder history, Runnable then) {
    onComplete = then;
    List<String> nodes = transport.nodes();
    openNodes = nodes.size();
    nodes.forEach(node -> new Reader(node, history).next());
  }

  void cancel() {
    isCancelled = true;
  }

  List<Call<?, ?>> results() {
    return List.copyOf(results);
  }

  /** Returns a read that has not succeeded yet. */
  Optional<Call<?, ?>> failingRead() {
    return failing.values().stream().findFirst();
  }

  /** Makes the reads on one node, one at a time. */
  private final class Reader {
    private final Session session;
    private int position;

    Reader(String node, HistoryRecorder history) {
      session = new Session(transport, history, this::ended);
      session.use(List.of(node));
    }

    void next() {
      if (isCancelled) {
        return;
      }
      if (position < reads.size()) {
        reads.get(position).accept(session);
      } else if (--openNodes == 0) {
        onComplete.run();
      }
    }

    private void ended(Call<?, ?> read) {
      onEnd.accept(read);
      if (read.outcome() == Call.Outcome.SUCCEEDED) {
        failing.remove(read.node());
        results.add(read);
        position++;
        next();
      } else {
        failing.put(read.node(), read);
        transport.after(RETRY_AFTER, this::next);
      }
    }
  }
}
