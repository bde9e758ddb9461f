package dev.troupe.coordination.jobs;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Step;
import dev.troupe.coordination.Attached;
import dev.troupe.coordination.ReplyBudget;
import dev.troupe.coordination.Sizes;
import dev.troupe.coordination.Steps;
import dev.troupe.coordination.Timetable;
import dev.troupe.coordination.jobs.Claims.Lane;
import dev.troupe.coordination.jobs.Item.State;
import dev.troupe.coordination.jobs.Job.AwaitWork;
import dev.troupe.coordination.jobs.Job.Browse;
import dev.troupe.coordination.jobs.Job.Command;
import dev.troupe.coordination.jobs.Job.Complete;
import dev.troupe.coordination.jobs.Job.Details;
import dev.troupe.coordination.jobs.Job.Discard;
import dev.troupe.coordination.jobs.Job.Done;
import dev.troupe.coordination.jobs.Job.Empty;
import dev.troupe.coordination.jobs.Job.Enqueue;
import dev.troupe.coordination.jobs.Job.Enqueued;
import dev.troupe.coordination.jobs.Job.Extend;
import dev.troupe.coordination.jobs.Job.Fail;
import dev.troupe.coordination.jobs.Job.Lost;
import dev.troupe.coordination.jobs.Job.Page;
import dev.troupe.coordination.jobs.Job.Revive;
import dev.troupe.coordination.jobs.Job.Take;
import dev.troupe.coordination.jobs.Job.Taken;
import dev.troupe.coordination.jobs.Job.Work;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The jobs in the heap. {@link JobStore} keeps the others in rows.
 *
 * @param ready for each queue, its ready jobs in the order in which they are claimed
 * @param due when claims expire, in group time. Without {@code dueTimes}, all other deadlines too
 * @param last the highest job id or token so far
 * @param usages empty in an older snapshot, until it is {@link #recounted}
 * @param dueTimes empty until a leader has recorded the calendar's time, from feature level 4
 * @param hasLevel5 whether ready jobs get a date, and claimed ones can be discarded
 */
@API(status = API.Status.INTERNAL)
public record Jobs(
    PSortedMap<Long, Item> items,
    PSortedMap<String, PSortedMap<Long, Long>> ready,
    Attached leases,
    Timetable due,
    long last,
    long bytes,
    Optional<Usages> usages,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<DueTimes> dueTimes,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean hasLevel5) {

  private static final long MAX_MILLIS = 365L * 24 * 3600 * 1000;

  /** If a date is earlier than expected by more than this, the calendar was set back. */
  private static final long MAX_DATE_ERROR_MILLIS = 10_000;

  public static final Jobs NONE =
      new Jobs(
          TreePMap.empty(),
          TreePMap.empty(),
          Attached.NONE,
          Timetable.EMPTY,
          0,
          0,
          Optional.of(Usages.NONE),
          Optional.empty(),
          false);

  /** The heap that a job and its index entries use, apart from the characters of its strings. */
  static final int JOB_BYTES = 400;

  /** Returns this state with {@link #bytes} computed from its content, for older snapshots. */
  public Jobs recounted() {
    var counted = Usages.NONE;
    for (Item item : items.values()) {
      counted = counted.plus(1, item);
    }
    long total = items.values().stream().mapToLong(Jobs::bytes).sum();
    return new Jobs(
        items, ready, leases, due, last, total, Optional.of(counted), dueTimes, hasLevel5);
  }

  /** Returns these jobs under the rules of this feature level. */
  public Jobs atFeatureLevel(int level) {
    return new Jobs(
        items, ready, leases, due, last, bytes, usages, dueTimes, level >= FeatureLevel.LEVEL_5);
  }

  /** Returns these jobs with the ids and tokens up to this one used. */
  public Jobs continuingAfter(long used) {
    return new Jobs(items, ready, leases, due, used, bytes, usages, dueTimes, hasLevel5);
  }

  /** Returns these jobs after the calendar has shown this date at this group time. */
  public Jobs at(long date, long time) {
    var times =
        dueTimes
            .map(it -> it.at(date, time))
            .orElseGet(() -> new DueTimes(date - time, TreePMap.empty(), 0));
    if (dueTimes.isPresent()) {
      var next =
          new Jobs(items, ready, leases, due, last, bytes, usages, Optional.of(times), hasLevel5);
      long setBack = date(time) - date;
      return setBack > MAX_DATE_ERROR_MILLIS ? next.withEarlierRetries(setBack) : next;
    }
    var all = items;
    var claims = due;
    for (var it : items.entrySet()) {
      Item item = it.getValue();
      if (item.firstAttempt() != 0) {
        item = item.firstAttemptedAt(item.firstAttempt() + times.offset());
        all = all.plus(it.getKey(), item);
      }
      if (DueTimes.covers(item)) {
        claims = claims.minus(item.until(), it.getKey().toString());
        item = item.until() == 0 ? item : item.until(item.until() + times.offset());
        all = all.plus(it.getKey(), item);
        times = times.plus(it.getKey(), item);
      } else if (item.readySince().isPresent()) {
        all = all.plus(it.getKey(), item.dated(item.until() + times.offset()));
      }
    }
    return new Jobs(all, ready, leases, claims, last, bytes, usages, Optional.of(times), hasLevel5);
  }

  /**
   * A backoff may have begun at the wrong date, so it keeps the time that it had left. Other jobs
   * keep their dates, because starting early could do harm.
   */
  private Jobs withEarlierRetries(long millis) {
    Jobs next = this;
    for (var it : items.entrySet()) {
      Item item = it.getValue();
      if (item.state() == State.DELAYED && item.attempt() > 0) {
        Item earlier = item.until(Math.max(1, item.until() - millis));
        next = next.replaced(it.getKey(), earlier, null).state();
      }
    }
    return next;
  }

  /** Returns the calendar's time at this group time. Until it is recorded, they are the same. */
  public long date(long time) {
    return dueTimes.isPresent() ? time + dueTimes.get().offset() : time;
  }

  public Claims.Usage usage(String queue) {
    return usages.orElseThrow().of(queue);
  }

  static long bytes(Item item) {
    return item == null
        ? 0
        : JOB_BYTES
            + Sizes.of(item.queue(), item.payload(), item.why())
            + item.trace().map(String::length).orElse(0);
  }

  /** Returns the number of entries that count towards {@code max-entries}. */
  public int size() {
    return items.size();
  }

  public Step<Jobs> apply(Command<?> command, long time) {
    long date = date(time);
    return switch (command) {
      case Enqueue wanted -> enqueue(wanted, Optional.empty(), date, Optional.empty());
      case Take take ->
          next(take.queue(), List.of(Lane.values()))
              .map(job -> take(job, items.get(job), take, time))
              .orElseGet(() -> Step.of(this, new Empty()));
      case Extend(long job, long token, long millis) ->
          own(job, token, item -> item.until(time + Math.clamp(millis, 1, MAX_MILLIS)));
      case Complete(long job, long token) -> own(job, token, item -> null);
      case Fail(long job, long token, String why, long delay) ->
          own(
              job,
              token,
              item -> dated(item.failed(why, date + Math.clamp(delay, 0, MAX_MILLIS), date), date));
      case Discard(long job) -> discard(job, hasLevel5);
      case Revive(long job) -> {
        Item item = items.get(job);
        yield item == null || item.state() != State.DEAD
            ? Step.of(this, new Lost())
            : replaced(job, dated(item.redriven(), date), new Done());
      }
    };
  }

  public Step<Jobs> apply(Claims.Command<?> command, long time) {
    long date = date(time);
    return switch (command) {
      case Claims.EnqueueAt(var wanted, long at) ->
          enqueue(wanted, Optional.of(at), date, Optional.empty());
      case Claims.EnqueueTraced(var wanted, var at, String trace) ->
          enqueue(wanted, at, date, Optional.of(trace));
      case Claims.DiscardUnclaimed(long job) -> discard(job, false);
      case Claims.Claim claim ->
          next(claim.take().queue(), claim.lanes())
              .map(job -> claim(job, claim, time))
              .orElseGet(() -> Step.of(this, new Claims.Claimed(Optional.empty(), Lane.NEW)));
      case Claims.Return(Fail(long job, long token, String reason, long delay), var cause) ->
          own(
              job,
              token,
              item ->
                  dated(
                      item.returned(cause, reason, date + Math.clamp(delay, 0, MAX_MILLIS), date),
                      date));
    };
  }

  private Step<Jobs> discard(long job, boolean evenIfClaimed) {
    return items.containsKey(job) && (evenIfClaimed || items.get(job).state() != State.TAKEN)
        ? replaced(job, null, new Done())
        : Step.of(this, new Lost());
  }

  /** Records since when a job is ready, if it is. */
  private Item dated(Item item, long date) {
    return hasLevel5 && item.state() == State.READY ? item.dated(date) : item;
  }

  /** Adds a job that may start at this date, or at once if that is 0. */
  private Step<Jobs> enqueue(Enqueue wanted, Optional<Long> at, long date, Optional<String> trace) {
    if (wanted.priority() < 0 || wanted.priority() > 9) {
      return Step.refused(this, "invalid priority %d: use 0 to 9".formatted(wanted.priority()));
    }
    if (wanted.attempts() < 1 || wanted.delay() < 0 || wanted.delay() > MAX_MILLIS) {
      return Step.refused(
          this,
          "invalid job with %d attempts and a delay of %d ms: use at least 1 attempt and a delay of 0 ms to one year"
              .formatted(wanted.attempts(), wanted.delay()));
    }
    long job = last + 1;
    long due = at.orElse(date + wanted.delay());
    var item = dated(Item.of(wanted, due <= date ? 0 : due, trace), date);
    return continuingAfter(job).replaced(job, item, new Enqueued(job));
  }

  /** Returns the ready jobs of a lane, by their order. */
  PSortedMap<Long, Long> lane(String queue, Lane lane) {
    return ready
        .getOrDefault(queue, TreePMap.empty())
        .subMap(Item.firstOrder(lane), Item.firstOrder(lane) + Item.ORDERS_PER_LANE);
  }

  /** Returns the first ready job of these lanes. */
  private Optional<Long> next(String queue, List<Lane> lanes) {
    var here = ready.getOrDefault(queue, TreePMap.empty());
    return Stream.of(Lane.values())
        .map(lane -> here.ceilingEntry(Item.firstOrder(lane)))
        .filter(first -> first != null && lanes.contains(items.get(first.getValue()).lane()))
        .map(Map.Entry::getValue)
        .min(Comparator.comparingLong(job -> items.get(job).rank(job)));
  }

  private Step<Jobs> claim(long job, Claims.Claim claim, long time) {
    Item item = items.get(job).retainedFor(Math.clamp(claim.retention(), 0, Long.MAX_VALUE / 2));
    var step = take(job, item, claim.take(), time);
    return step.replying(
        new Claims.Claimed(Optional.of((Taken) step.reply()), item.lane(), item.trace()));
  }

  private Step<Jobs> take(long job, Item item, Take take, long time) {
    Item taken =
        item.taken(take.lease(), last + 1, time + Math.clamp(take.millis(), 1, MAX_MILLIS));
    return continuingAfter(last + 1)
        .replaced(job, taken, new Taken(job, last + 1, taken.payload(), taken.attempt()));
  }

  /** Records the date of a claim, unless the job has run before. */
  Jobs attempted(long job, long time) {
    Item item = items.get(job);
    if (item.firstAttempt() != 0 || !item.why().isEmpty()) {
      return this;
    }
    var all = items.plus(job, item.firstAttemptedAt(Math.max(1, date(time))));
    return new Jobs(all, ready, leases, due, last, bytes, usages, dueTimes, hasLevel5);
  }

  /** Applies a change only for the token of the current attempt. */
  private Step<Jobs> own(long job, long token, UnaryOperator<Item> change) {
    Item item = items.get(job);
    return item == null || item.state() != State.TAKEN || item.token() != token
        ? Step.of(this, new Lost())
        : replaced(job, change.apply(item), new Done());
  }

  /**
   * Replaces a job and updates all indexes.
   *
   * @param item null to delete the job
   */
  Step<Jobs> replaced(long job, Item item, Object reply) {
    String name = Long.toString(job);
    Item before = items.get(job);
    var queues = ready;
    var attached = leases;
    var times = due;
    var dates = dueTimes;
    long used = bytes - bytes(before) + bytes(item);
    var sizes = usages.map(it -> it.plus(-1, before).plus(1, item));
    if (before != null) {
      queues = before.state() == State.READY ? withoutReady(before, job) : queues;
      attached = before.lease() == 0 ? attached : attached.minus(before.lease(), name);
      times = times.minus(before.until(), name);
      dates = DueTimes.covers(before) ? dates.map(it -> it.minus(job, before)) : dates;
    }
    if (item == null) {
      return Step.of(
          new Jobs(items.minus(job), queues, attached, times, last, used, sizes, dates, hasLevel5),
          reply);
    }
    if (item.state() == State.READY) {
      var here = queues.getOrDefault(item.queue(), TreePMap.<Long, Long>empty());
      queues = queues.plus(item.queue(), here.plus(item.order(job), job));
    }
    attached = item.lease() == 0 ? attached : attached.plus(item.lease(), name, job);
    if (dates.isPresent() && DueTimes.covers(item)) {
      dates = dates.map(it -> it.plus(job, item));
    } else if (item.until() != 0 && item.state() != State.READY) {
      times = times.plus(item.until(), name);
    }
    var step =
        Step.of(
            new Jobs(
                items.plus(job, item),
                queues,
                attached,
                times,
                last,
                used,
                sizes,
                dates,
                hasLevel5),
            reply);
    if (item.state() == State.DEAD && (before == null || before.state() != State.DEAD)) {
      step =
          step.telling(
              "job-dead-lettered", "job", job, "queue", item.queue(), "reason", item.why());
    }
    return item.state() == State.READY ? step.touching(Job.topic(item.queue())) : step;
  }

  private PSortedMap<String, PSortedMap<Long, Long>> withoutReady(Item item, long job) {
    var left = ready.get(item.queue()).minus(item.order(job));
    return left.isEmpty() ? ready.minus(item.queue()) : ready.plus(item.queue(), left);
  }

  public Optional<?> answer(Ask<?> question) {
    return switch (question) {
      case AwaitWork(String queue) ->
          Optional.ofNullable(ready.get(queue)).map(jobs -> new Work(jobs.size()));
      case Claims.Await(String queue, var lanes) ->
          next(queue, lanes).map(job -> new Work(ready.get(queue).size()));
      case Claims.GetUsage(String queue) -> Optional.of(usage(queue));
      case Browse browse -> Optional.of(page(browse));
      default -> throw new IllegalArgumentException("not a job query: " + question);
    };
  }

  Page page(Browse browse) {
    var found = new ArrayList<Details>();
    var budget = new ReplyBudget();
    for (var one : items.tailMap(browse.after(), false).entrySet()) {
      Item item = one.getValue();
      if (item.queue().equals(browse.queue()) && (!browse.dead() || item.state() == State.DEAD)) {
        if (found.size() == browse.most() || !budget.addToPage(item.payload(), item.why())) {
          return new Page(found, true);
        }
        found.add(item.details(one.getKey()));
      }
    }
    return new Page(found, false);
  }

  /** Releases everything that is attached to a lease that has ended. */
  public Step<Jobs> leaseEnded(long lease, long time) {
    return changeAll(
        leases.names(lease).stream().toList(),
        item -> dated(item.workerLost(date(time)), date(time)));
  }

  public Step<Jobs> pass(long time) {
    var names = new ArrayList<>(due.dueAt(time));
    dueTimes.ifPresent(it -> it.dueAt(time).forEach(job -> names.add(job.toString())));
    return changeAll(
        names,
        item ->
            switch (item.state()) {
              case DELAYED -> dated(item.ready(), item.until());
              case DEAD -> retained(item, time);
              case READY, TAKEN ->
                  dated(item.failed("its worker took too long", 0, date(time)), date(time));
            });
  }

  /** Returns null if the dead letter may be deleted. */
  private Item retained(Item dead, long time) {
    long until = dueTimes.orElse(DueTimes.NONE).keptUntil(dead.retention());
    return until > date(time) ? dead.until(until) : null;
  }

  private Step<Jobs> changeAll(List<String> jobs, UnaryOperator<Item> change) {
    var steps = new Steps();
    Jobs left = this;
    for (String job : jobs) {
      long number = Long.parseLong(job);
      var step = left.replaced(number, change.apply(left.items.get(number)), null);
      if (!step.state().items.containsKey(number)) {
        step = step.telling("job-expired", "job", number, "queue", items.get(number).queue());
      }
      left = steps.take(step);
    }
    return steps.endingIn(left);
  }

  public long nextDue() {
    return Math.min(due.next(), dueTimes.orElse(DueTimes.NONE).next());
  }
}
