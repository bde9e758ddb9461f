package com.example.market;

import static java.time.Duration.ofMillis;

import com.example.market.Downstream.Site;
import dev.troupe.consensus.extension.Consensus;
import dev.troupe.consensus.extension.RecordMachine;
import dev.troupe.coordination.extension.JobQueue;
import dev.troupe.coordination.jobs.Claims;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.SagaParticipant;
import dev.troupe.transactions.typedsaga.Sagas;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A saga step and a job that call other extensions with idempotency keys, and then a downstream
 * service. During its outage, every retry repeats those calls. The step enqueues the job, and the
 * job starts an invoice saga.
 */
final class Shipments extends Part<Shipments.Handle> {
  private static final String QUEUE = "parcels";
  private static final SagaDefinition INVOICE =
      SagaDefinition.named("invoice", 1).pivot(Step.of("tally", "add")).build();

  record Count(int value) {}

  record Add(long id) implements RecordMachine.Command<Count, Integer> {
    @Override
    public RecordMachine.Result<Count, Integer> applyTo(Count count) {
      return new RecordMachine.Result<>(new Count(count.value + 1), count.value);
    }
  }

  record Get() implements RecordMachine.Query<Count, Integer> {
    @Override
    public Integer answer(Count count) {
      return count.value;
    }
  }

  record Handle(
      Sagas<Long> shipments, RecordMachine<Count> machine, SagaParticipant<Long, Count> tally) {}

  private final Calls starts = new Calls(run, "shipment");
  private final Set<Long> requested = new TreeSet<>();
  private final Set<Long> shipped = new TreeSet<>();
  private final Map<Long, Long> jobs = new TreeMap<>();

  Shipments(Run run) {
    super(run, "shipments");
  }

  @Override
  Handle start(Instance node) {
    var transactions = Transactions.get(node.system());
    var machine =
        Consensus.get(node.system()).stateMachine("count", new Count(0), Add.class, Get.class);
    var tally =
        transactions
            .participant("tally", Long.class, Count.class)
            .statePer(id -> "all", new Count(0))
            .action("add", (count, id) -> new Count(count.value + 1))
            .start();
    var invoices = transactions.sagas(Long.class, INVOICE);
    JobQueue<Long> parcels = node.coordination().jobQueue(QUEUE, Long.class);
    parcels
        .withConcurrency(8)
        .handle(
            job -> {
              long id = job.payload();
              long first = jobs.computeIfAbsent(id, any -> job.jobId());
              require(Promise.APPLIED_ONCE, first == job.jobId(), "%d has two jobs", id);
              String key = "job-" + job.jobId();
              machine.submit(key, new Add(id)).toCompletableFuture().get();
              tally.perform(key, "add", id).toCompletableFuture().get();
              invoices.start(key, id).toCompletableFuture().get();
              callCarrier(node, Site.JOB, id);
            });
    var flow = new SagaFlow<>("shipment", 1, Long.class);
    flow.step(
            "ship",
            step -> {
              long id = step.data();
              String key = step.idempotencyKey();
              parcels.enqueue(key, id).toCompletableFuture().get();
              machine.submit(key, new Add(id)).toCompletableFuture().get();
              tally.perform(key, "add", id).toCompletableFuture().get();
              callCarrier(node, Site.SERVICE, id);
            })
        .asPivot();
    return new Handle(transactions.sagas(flow), machine, tally);
  }

  private void callCarrier(Instance node, Site site, long id) {
    run.downstream.call(node, site, id, ofMillis(20), () -> {}).toCompletableFuture().join();
  }

  @Override
  void request(Instance node, Handle handle, long id) {
    requested.add(id);
    starts.track(node, id, handle.shipments.start("s" + id, id));
  }

  @Override
  void audit() {
    run.await(Promise.WORK_ENDS, name, this::unfinished);
    starts.compareWith(shipped);
    List<Long> withoutJob = missing(shipped, jobs.keySet());
    require(Promise.NOTHING_ACKNOWLEDGED_IS_LOST, withoutJob.isEmpty(), "%s lack jobs", withoutJob);
    int commands = ask(it -> it.machine.query(new Get()));
    require(
        Promise.APPLIED_ONCE,
        commands == 2 * shipped.size(),
        "%d steps and their jobs have applied %d commands",
        shipped.size(),
        commands);
    run.await(Promise.WORK_ENDS, name, () -> tally() < 3 * shipped.size() ? shipped : Set.of());
    require(
        Promise.APPLIED_ONCE,
        tally() == 3 * shipped.size(),
        "%d steps, jobs and invoices each have added %d",
        shipped.size(),
        tally());
  }

  private int tally() {
    return ask(it -> it.tally.state("all")).value;
  }

  private List<String> unfinished() {
    var left = new ArrayList<String>();
    for (long id : missing(requested, shipped)) {
      var saga = ask(it -> it.shipments.find("s" + id));
      if (saga.filter(it -> it.status() == SagaStatus.COMPLETED).isPresent()) {
        shipped.add(id);
      } else {
        saga.ifPresent(it -> left.add("%d is %s".formatted(id, it.status())));
      }
    }
    long queued = run.jobs.ask(it -> it.ask(new Claims.GetUsage(QUEUE))).jobs();
    if (queued > 0) {
      left.add(queued + " parcels");
    }
    return left;
  }
}
