package dev.troupe.coordination.config;

import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.consensus.state.Outcome.Refused;
import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.config.Key.Browse;
import dev.troupe.coordination.config.Key.Compacted;
import dev.troupe.coordination.config.Key.Entry;
import dev.troupe.coordination.config.Key.Event;
import dev.troupe.coordination.config.Key.Events;
import dev.troupe.coordination.config.Key.Page;
import dev.troupe.coordination.config.Key.Watch;
import dev.troupe.text.Texts;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apiguardian.api.API;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Follows all keys with a prefix. It reads them and then applies every write once and in order. If
 * the writes that it needs have been compacted, it reads the keys again.
 */
public final class Watcher extends AbstractBehavior<Watcher.Heard> {

  private static final int PAGE = 1_000;
  private static final Duration AFTER_REJECTION = Duration.ofSeconds(10);
  private static final Duration POLL_TIMEOUT = Duration.ofMinutes(10);

  /** The actor's internal message. */
  public record Heard(Outcome<?> outcome) {}

  private final Coordination coordination;
  private final String prefix;
  private final BiConsumer<SortedMap<String, String>, Optional<Set<String>>> listener;

  /** By key without the prefix. */
  private PSortedMap<String, String> values = TreePMap.empty();

  /** The keys that have changed since the listener's last call; empty if any may have. */
  private Optional<Set<String>> changed = Optional.empty();

  /** The revision at which each page was read, by the page's cursor. */
  private final TreeMap<String, Long> readAt = new TreeMap<>();

  private long seen;

  /** The cursor: the last key that was read. */
  private String after = "";

  private boolean reading;
  private Heard expected;

  /**
   * Creates a watcher.
   *
   * @param prefix of the keys
   * @param listener is called in the actor with all keys, without their prefix: once at the start,
   *     and after each batch of changes
   */
  public static Behavior<Heard> all(
      Coordination coordination, String prefix, Consumer<SortedMap<String, String>> listener) {
    return withChanges(coordination, prefix, (values, changed) -> listener.accept(values));
  }

  /** Like {@link #all}, and also passes the keys that have changed, unless all were read again. */
  @API(status = API.Status.INTERNAL)
  public static Behavior<Heard> withChanges(
      Coordination coordination,
      String prefix,
      BiConsumer<SortedMap<String, String>, Optional<Set<String>>> listener) {
    return Behaviors.setup(context -> new Watcher(context, coordination, prefix, listener));
  }

  private Watcher(
      ActorContext<Heard> context,
      Coordination coordination,
      String prefix,
      BiConsumer<SortedMap<String, String>, Optional<Set<String>>> listener) {
    super(context);
    this.coordination = coordination;
    this.prefix = prefix;
    this.listener = listener;
    reread();
  }

  @Override
  public Receive<Heard> createReceive() {
    return newReceiveBuilder().onMessage(Heard.class, this::receive).build();
  }

  private Behavior<Heard> receive(Heard heard) {
    if (heard != expected) {
      return this; // a reply to the incarnation before a restart
    }
    switch (heard.outcome()) {
      case Answered<?>(Page page) -> read(page);
      case Answered<?>(Events(var events, long upTo)) -> {
        events.forEach(this::apply);
        seen = upTo;
        if (!events.isEmpty()) {
          notifyListener();
        }
      }
      case Answered<?>(Compacted compacted) -> {
        reread();
        return this;
      }
      case Refused<?>(String reason) -> {
        getContext()
            .getLog()
            .warn("A watch was rejected, and will read its keys again: {}", Texts.oneLine(reason));
        getContext()
            .scheduleOnce(
                AFTER_REJECTION,
                getContext().getSelf(),
                expected(new Answered<>(new Compacted(0))));
        return this;
      }
      default -> {
        // No reply in time: repeat the request.
      }
    }
    requestNext();
    return this;
  }

  private void reread() {
    reading = true;
    after = "";
    seen = Long.MAX_VALUE;
    changed = Optional.empty();
    values = TreePMap.empty();
    readAt.clear();
    requestNext();
  }

  private void requestNext() {
    Ask<?> next = reading ? new Browse(prefix, after, PAGE) : new Watch(prefix, seen, PAGE);
    getContext()
        .pipeToSelf(coordination.ask(next, POLL_TIMEOUT), (outcome, failure) -> expected(outcome));
  }

  /** Marks a message as the one that this incarnation waits for. */
  private Heard expected(Outcome<?> outcome) {
    var message = new Heard(outcome);
    expected = message;
    return message;
  }

  /** Pages are read at different revisions, so the watch starts from the lowest. */
  private void read(Page page) {
    readAt.put(after, page.revision());
    for (Entry entry : page.entries()) {
      set(entry.key(), entry.value());
      after = entry.key();
    }
    seen = Math.min(seen, page.revision());
    reading = page.more();
    if (!reading) {
      notifyListener();
    }
  }

  private void apply(Event event) {
    // A page starts after its cursor, so the cursor's own key belongs to the page before.
    var page = event.key().isEmpty() ? readAt.firstEntry() : readAt.lowerEntry(event.key());
    if (event.revision() <= page.getValue()) {
      return; // the page was read after this write
    }
    set(event.key(), event.value());
  }

  private void set(String fullKey, Optional<String> value) {
    String key = fullKey.substring(prefix.length());
    values = value.isPresent() ? values.plus(key, value.get()) : values.minus(key);
    changed.ifPresent(it -> it.add(key));
  }

  private void notifyListener() {
    var keys = changed;
    changed = Optional.of(new TreeSet<>());
    listener.accept(Collections.unmodifiableSortedMap(values), keys);
  }
}
