package dev.troupe.transactions.twophase;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Ask.Change;
import dev.troupe.consensus.state.CborForm;
import dev.troupe.consensus.state.ReplicatedState;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.consensus.state.Step;
import dev.troupe.transactions.twophase.Decision.Acknowledge;
import dev.troupe.transactions.twophase.Decision.AcknowledgeAttempts;
import dev.troupe.transactions.twophase.Decision.Applied;
import dev.troupe.transactions.twophase.Decision.AttemptsNoted;
import dev.troupe.transactions.twophase.Decision.Commit;
import dev.troupe.transactions.twophase.Decision.Decided;
import dev.troupe.transactions.twophase.Decision.Find;
import dev.troupe.transactions.twophase.Decision.Noted;
import dev.troupe.transactions.twophase.Decision.Resolve;
import dev.troupe.transactions.twophase.Decision.Undecided;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The replicated state of the group that records decisions. Decisions are numbered in order. One
 * expires when it is older than the TTL and all its participants have acknowledged it. The field
 * names are a stored format, given by {@code JsonProperty} where they differ.
 *
 * @param entries by transaction
 * @param byAge the transactions, by the numbers of their decisions
 * @param newest the highest number assigned
 * @param newestExpired the highest number of an expired decision
 * @param ttl of a decision, in milliseconds
 * @param maxDecisions the number of decisions at which new transactions are rejected. Only {@link
 *     Find} checks it, because a transaction that has begun must be able to get a decision
 */
record Decisions(
    PSortedMap<String, Entry> entries,
    PSortedMap<Long, String> byAge,
    @JsonProperty("count") long newest,
    @JsonProperty("forgotten") long newestExpired,
    @JsonProperty("lifespan") long ttl,
    @JsonProperty("most") long maxDecisions)
    implements ReplicatedState<Decisions> {

  /** Expiry is rounded up to this many milliseconds, so that one log entry expires many. */
  private static final long EXPIRY_GRANULARITY = 1_000;

  /**
   * @param unacknowledged the participants that have not acknowledged the commit
   * @param at the log time at which it was decided, or at which its TTL was last renewed
   */
  record Entry(
      Decided decided, @JsonProperty("owing") List<String> unacknowledged, long at, long number) {}

  static StateGroup<Decisions> group(TwoPhaseSettings settings) {
    var empty =
        new Decisions(
            TreePMap.empty(),
            TreePMap.empty(),
            0,
            0,
            settings.lifespan().toMillis(),
            settings.maxDecisions());
    return new StateGroup<>(TwoPhase.GROUP, empty, new CborForm<>(Decisions.class, Decision.class));
  }

  @Override
  public Step<Decisions> apply(Change<?> change, long now) {
    return switch (change) {
      case Commit it when it.undecidedAt() < newestExpired ->
          decide(Decided.abort(it.transaction(), "it took too long"), List.of(), now);
      case Commit it ->
          decide(Decided.commit(it.transaction(), it.attempt()), it.participants(), now);
      case Resolve it -> decide(Decided.abort(it.transaction(), it.reason()), List.of(), now);
      case AcknowledgeAttempts(var participant, var commits) ->
          Step.of(acknowledged(participant, commits), new AttemptsNoted(commits));
      case Acknowledge(var participant, var names) -> {
        var commits = names.stream().map(name -> new Applied(name, "")).toList();
        yield Step.of(acknowledged(participant, commits), new Noted(names));
      }
      default -> throw new IllegalArgumentException("unknown command " + change);
    };
  }

  private Step<Decisions> decide(Decided decided, List<String> unacknowledged, long now) {
    Entry first = entries.get(decided.transaction());
    if (first != null) {
      return Step.of(this, first.decided());
    }
    return Step.of(with(new Entry(decided, unacknowledged, now, newest + 1)), (Object) decided)
        .telling(
            "transaction-decided",
            "transaction",
            decided.transaction(),
            "committed",
            !decided.aborted());
  }

  private Decisions acknowledged(String participant, List<Applied> commits) {
    var updated = entries;
    for (Applied commit : commits) {
      String transaction = commit.transaction();
      String attempt = commit.attempt();
      Entry entry = updated.get(transaction);
      if (entry != null && (attempt.isEmpty() || entry.decided().commits(attempt))) {
        var unacknowledged =
            entry.unacknowledged().stream().filter(it -> !it.equals(participant)).toList();
        updated =
            updated.plus(
                transaction,
                new Entry(entry.decided(), unacknowledged, entry.at(), entry.number()));
      }
    }
    return new Decisions(updated, byAge, newest, newestExpired, ttl, maxDecisions);
  }

  /** Adds an entry that has the next number. */
  private Decisions with(Entry entry) {
    String transaction = entry.decided().transaction();
    return new Decisions(
        entries.plus(transaction, entry),
        byAge.plus(entry.number(), transaction),
        entry.number(),
        newestExpired,
        ttl,
        maxDecisions);
  }

  @Override
  public Optional<?> answer(Ask<?> query) {
    if (!(query instanceof Find(String transaction))) {
      throw new IllegalArgumentException("unknown query " + query);
    }
    Entry entry = entries.get(transaction);
    if (entry != null) {
      return Optional.of(entry.decided());
    }
    return Optional.of(
        entries.size() < maxDecisions
            ? new Undecided(newest, newestExpired)
            : new Ask.Refusal(
                "the group already stores its limit of %d decisions: retry when some have expired (after %d ms), or raise troupe.two-phase.max-decisions on all voters"
                    .formatted(entries.size(), ttl)));
  }

  // Expiry

  @Override
  public boolean needsTime() {
    return true;
  }

  @Override
  public Step<Decisions> pass(long now) {
    Decisions left = this;
    while (left.nextExpiry() <= now) {
      left = left.expireOldest(now);
    }
    return Step.of(left, null);
  }

  private long nextExpiry() {
    return byAge.isEmpty() ? Long.MAX_VALUE : entries.get(byAge.get(byAge.firstKey())).at() + ttl;
  }

  /** A decision that a participant may still ask for is renewed instead, as the newest. */
  private Decisions expireOldest(long now) {
    long number = byAge.firstKey();
    Entry oldest = entries.get(byAge.get(number));
    var left =
        new Decisions(
            entries.minus(oldest.decided().transaction()),
            byAge.minus(number),
            newest,
            oldest.unacknowledged().isEmpty() ? number : newestExpired,
            ttl,
            maxDecisions);
    return oldest.unacknowledged().isEmpty()
        ? left
        : left.with(new Entry(oldest.decided(), oldest.unacknowledged(), now, newest + 1));
  }

  @Override
  public long nextDue() {
    long next = nextExpiry();
    return next == Long.MAX_VALUE
        ? next
        : Math.ceilDiv(next, EXPIRY_GRANULARITY) * EXPIRY_GRANULARITY;
  }

  // Limits are recorded in the log, so they are equal on all members.

  @Override
  public SortedMap<String, Long> foundingLimits() {
    var limits = new TreeMap<String, Long>();
    limits.put("lifespan-ms", ttl);
    limits.put("max-decisions", maxDecisions);
    return limits;
  }

  @Override
  public Decisions limitedBy(SortedMap<String, Long> rules) {
    return new Decisions(
        entries,
        byAge,
        newest,
        newestExpired,
        Math.max(1, rules.getOrDefault("lifespan-ms", ttl)),
        rules.getOrDefault("max-decisions", maxDecisions));
  }
}
