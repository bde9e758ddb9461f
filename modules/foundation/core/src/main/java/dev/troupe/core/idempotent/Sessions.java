package dev.troupe.core.idempotent;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Remembers which requests were executed and caches the first reply to each. It is mutable, not
 * thread-safe, and meant to be part of one actor's or state machine's state.
 *
 * <p>Call {@code find(key, now)}. If the key is {@code Unseen}, persist the effect, key, response
 * and time in one event, and apply that with {@code answered}. {@code Answered} has the first
 * response; after {@code Expired} or {@code Full}, do nothing.
 *
 * @param <A> the type of the replies
 */
public final class Sessions<A> {

  /** What is known about a request. */
  public sealed interface Lookup<A> {}

  /** The request is new. Execute it. */
  public record Unseen<A>() implements Lookup<A> {}

  /** The request is a duplicate. Send this cached reply. */
  public record Answered<A>(A first) implements Lookup<A> {}

  /** The request may have been executed, but its reply has expired. Reject it. */
  public record Expired<A>() implements Lookup<A> {}

  /** The limit on clients is reached. Reject the request; it was not executed. */
  public record Full<A>() implements Lookup<A> {}

  /**
   * A cached reply, as stored in a snapshot.
   *
   * @param at the time from which its retention window is counted
   */
  public record Entry<A>(RequestKey key, A answer, Instant at) {}

  private static final class Session<A> {
    /** The highest sequence number whose reply has expired. */
    long floor;

    /** The request executed last; null after a restore if all replies had expired. */
    RequestKey last;

    final SortedMap<Long, A> answers = new TreeMap<>();
  }

  private final SessionSettings settings;

  /** The least recently active client is first. */
  private final SequencedMap<String, Session<A>> clients = new LinkedHashMap<>();

  private final ExpiryQueue ages;

  /** Creates an empty instance. */
  public Sessions(SessionSettings settings) {
    this.settings = settings;
    this.ages = new ExpiryQueue(settings.window());
  }

  /** Looks up a request as of the time of the newest cached reply. */
  public Lookup<A> find(RequestKey key) {
    return find(key, ages.now().orElse(Instant.EPOCH));
  }

  /**
   * Looks up a request. At the limit on clients, a new client is admitted once all replies to the
   * least recently active one have expired.
   *
   * @param at the time that will be passed to {@link #answered} if the request is executed
   */
  public Lookup<A> find(RequestKey key, Instant at) {
    Session<A> session = clients.get(key.client());
    if (session == null) {
      // A rejected request records no time. So after a clock correction one client is admitted
      // beyond the limit: without its timestamp, replies dated by the wrong clock would never age.
      return !isFull() || mayEvictOne(at) || ages.leavesRun(at) ? new Unseen<>() : new Full<>();
    }
    A first = session.answers.get(key.sequence());
    if (first != null) {
      return new Answered<>(first);
    }
    return key.sequence() <= session.floor ? new Expired<>() : new Unseen<>();
  }

  private boolean isFull() {
    return clients.size() >= settings.maxClients();
  }

  private boolean mayEvictOne(Instant now) {
    var oldest = clients.firstEntry().getValue();
    return oldest.answers.isEmpty() || ages.isExpiredAt(oldest.last, now);
  }

  /**
   * Caches the reply to a request, and drops the replies that are older than the window at that
   * time. At the limit on clients, a new client evicts the least recently active one, provided that
   * all its replies have expired.
   *
   * @param at when the request was executed. Take it from the event, so that a replay gives the
   *     same state
   */
  public void answered(RequestKey key, A answer, Instant at) {
    boolean isNew = !clients.containsKey(key.client());
    cache(key, answer, at);
    while (isNew
        && clients.size() > settings.maxClients()
        && clients.firstEntry().getValue().answers.isEmpty()) {
      forgetOldestClient();
    }
  }

  private void cache(RequestKey key, A answer, Instant at) {
    Session<A> session = clients.computeIfAbsent(key.client(), client -> new Session<>());
    session.last = key;
    session.answers.put(key.sequence(), answer);
    clients.putLast(key.client(), session);
    ages.add(key, at);
    ages.expire().forEach(this::drop);
  }

  private void drop(RequestKey key) {
    Session<A> session = clients.get(key.client());
    session.answers.remove(key.sequence());
    session.floor = Math.max(session.floor, key.sequence());
  }

  /**
   * Evicts the least recently active client, even if its replies have not expired. Its duplicates
   * then look new, so call this only if something else, such as a fencing token, rejects them.
   */
  public void forgetOldestClient() {
    var oldest = clients.pollFirstEntry();
    for (long sequence : oldest.getValue().answers.keySet()) {
      ages.remove(new RequestKey(oldest.getKey(), sequence));
    }
  }

  /** Returns the number of cached replies. */
  public int size() {
    return ages.size();
  }

  /** Returns the cached replies in the order of their execution. */
  public List<Entry<A>> entries() {
    var entries = new ArrayList<Entry<A>>(ages.size());
    ages.forEach(
        (key, at) ->
            entries.add(
                new Entry<>(key, clients.get(key.client()).answers.get(key.sequence()), at)));
    return entries;
  }

  /**
   * Returns, for each client with expired replies, the highest sequence number among them. The
   * least recently active client is first.
   */
  public List<RequestKey> floors() {
    var floors = new ArrayList<RequestKey>();
    clients.forEach(
        (client, session) -> {
          if (session.floor > 0) {
            floors.add(new RequestKey(client, session.floor));
          }
        });
    return floors;
  }

  /** Rebuilds an instance from its {@link #entries} and {@link #floors}. */
  public static <A> Sessions<A> restore(
      SessionSettings settings, List<Entry<A>> entries, List<RequestKey> floors) {
    var sessions = new Sessions<A>(settings);
    for (RequestKey floor : floors) {
      sessions.clients.computeIfAbsent(floor.client(), c -> new Session<>()).floor =
          floor.sequence();
    }
    for (Entry<A> entry : entries) {
      sessions.cache(entry.key(), entry.answer(), entry.at());
    }
    return sessions;
  }
}
