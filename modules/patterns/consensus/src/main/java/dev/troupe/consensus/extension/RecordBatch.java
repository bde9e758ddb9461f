package dev.troupe.consensus.extension;

import dev.troupe.consensus.extension.RecordCalls.Answer;
import dev.troupe.consensus.extension.RecordCalls.Kind;
import dev.troupe.consensus.extension.RecordCalls.Submit;
import dev.troupe.consensus.extension.RecordReplica.View;
import dev.troupe.consensus.outcome.OutcomeLog.Answered;
import dev.troupe.consensus.outcome.OutcomeLog.Build;
import dev.troupe.consensus.outcome.OutcomeLog.Edit;
import dev.troupe.consensus.replicatedlog.SizeLimits;
import dev.troupe.consensus.rows.Evidence;
import dev.troupe.consensus.state.Ask;
import dev.troupe.core.Bytes;
import dev.troupe.core.codec.Codec;
import dev.troupe.core.codec.Decoded;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.runner.Steps;
import java.io.Serial;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Runs the application's commands and queries on one revision of the state. It has no effect but
 * its result, so it may be abandoned at any time. It runs in the runner.
 */
final class RecordBatch<S extends Record> {
  /** For the work between the requests, such as decoding and encoding the state. */
  static final Duration STATE_TIMEOUT = Duration.ofMinutes(1);

  static final String STATE_STEP = "state";
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(3);
  private static final int MAX_SUSPECTS = 16;

  /**
   * @param deadline on the monotonic clock
   * @param verdict the reply, if the request must not run
   * @param rowKey that of its idempotency key, if it has one
   */
  record Item(
      RecordRequest request, long deadline, Optional<Answer> verdict, Optional<String> rowKey) {
    Item failed(Kind kind, String reason) {
      return new Item(
          request, deadline, Optional.of(Answer.failure(kind, reason)), Optional.empty());
    }
  }

  /**
   * @param mayBeModified whether the state must be decoded again before its next use
   */
  record Cached<S>(Bytes document, Decoded<S> state, boolean mayBeModified) {
    Cached<S> exposed() {
      return new Cached<>(document, state, true);
    }
  }

  /** This voter must not run the request, but another may. */
  private static final class NotHereException extends RuntimeException {
    @Serial private static final long serialVersionUID = 1;

    NotHereException(String reason) {
      super(reason, null, false, false);
    }
  }

  final View<S> view;
  private List<Item> items;

  /** The item whose code is running or has timed out, or null. */
  volatile Item running;

  // The result
  final Map<Item, Answered> replies = new LinkedHashMap<>();
  final Map<Item, String> skipped = new LinkedHashMap<>();
  final Map<String, Throwable> defects = new TreeMap<>();
  Optional<String> unreadable = Optional.empty();
  Optional<Edit> edit = Optional.empty();
  Optional<Cached<S>> cache;

  private final RecordCodec<S> codec;
  private final Optional<Bytes> document;
  private final List<String> discovered;
  private final Evidence evidence;
  private final Map<String, Bytes> keys = new TreeMap<>();
  private Steps steps;
  private Decoded<S> stored;
  private S state;
  private int changes;

  /** Whether a command has had {@link #state}, and has not succeeded. */
  private boolean isSuspect;

  /** Whether a command has had the stored value. It may have modified that, even if it threw. */
  private boolean isExposed;

  /** The envelope of the current item, which decides the format of its reply. */
  private Object call;

  /**
   * @param evidence has the rows of the items' idempotency keys
   * @param discovered the voters that seem to be running
   * @param cache the result of an earlier batch, which saves decoding the same document again
   */
  RecordBatch(
      RecordCodec<S> codec,
      View<S> view,
      Optional<Bytes> document,
      List<Item> items,
      Evidence evidence,
      List<String> discovered,
      Optional<Cached<S>> cache) {
    this.codec = codec;
    this.view = view;
    this.document = document;
    this.items = items;
    this.evidence = evidence;
    this.discovered = discovered;
    this.cache = cache;
  }

  /** Whether this batch needs a commit. Its items are either all commands or all queries. */
  boolean writes() {
    return items.isEmpty() ? view.state().needsWhole() : items.getFirst().request.writes();
  }

  RecordBatch<S> run(Steps ofCall) {
    steps = ofCall;
    // Encoding the state is the expensive part, so do it for each command only to find a culprit.
    while (!Callbacks.call(() -> runAll(false), failure -> false)) {
      cache = cache.map(Cached::exposed);
      if (items.size() <= MAX_SUSPECTS) {
        runAll(true);
        break;
      }
      items = items.subList(0, items.size() / 2); // The others stay queued.
    }
    var next = changes > 0 ? Optional.of(Bytes.of(stored.json())) : document;
    if (writes() && view.state().needsWhole()) {
      edit = next.map(it -> Edit.between(Bytes.NONE, it));
    } else if (!next.equals(document)) {
      edit = next.map(it -> Edit.between(document.orElseThrow(), it));
    }
    // A voter that gets no requests keeps only the document.
    boolean isUseful = stored != null && !items.isEmpty();
    cache = next.filter(it -> isUseful).map(it -> new Cached<>(it, stored, isExposed));
    return this;
  }

  private boolean runAll(boolean encodesEach) {
    replies.clear();
    skipped.clear();
    keys.clear();
    changes = 0;
    isSuspect = false;
    document.ifPresent(this::load);
    runAndStore(items, encodesEach);
    return true;
  }

  /**
   * A command that fails may have modified the state in place, so the next starts from the stored
   * state. If that lacks the changes of earlier commands, those run again, and are stored first.
   */
  private void runAndStore(List<Item> part, boolean encodesEach) {
    int firstUnstored = -1;
    for (int i = 0; i < part.size(); i++) {
      boolean hasSucceeded = runOnIntactState(part.get(i), encodesEach);
      if (isSuspect && firstUnstored >= 0) {
        part.subList(firstUnstored, i + 1).forEach(this::forget);
        runAndStore(part.subList(firstUnstored, i), encodesEach);
        firstUnstored = -1;
        i--; // The second run may have led to another state, so this command decides again.
      } else if (hasSucceeded && !encodesEach && firstUnstored < 0) {
        firstUnstored = i;
      }
    }
    if (firstUnstored >= 0) {
      state = store(state);
    }
  }

  /** Returns whether the item has changed the state. */
  private boolean runOnIntactState(Item item, boolean encodes) {
    if (isSuspect) {
      stored = codec.types.state.decode(stored.json());
      state = stored.value();
      isSuspect = false;
    }
    int before = changes;
    call =
        Callbacks.call(() -> RecordCodec.ENVELOPES.message(item.request.bytes().array()), e -> e);
    Callbacks.call(() -> Optional.of(run(item, encodes)), thrown -> failed(item, thrown))
        .ifPresent(reply -> replies.put(item, reply));
    return changes > before;
  }

  private void forget(Item item) {
    skipped.remove(item);
    Optional.ofNullable(replies.remove(item)).flatMap(Answered::key).ifPresent(keys::remove);
  }

  /** Returns no reply if another voter should try. */
  private Optional<Answered> failed(Item item, Throwable thrown) {
    if (thrown instanceof NotHereException || thrown instanceof Codec.IncompatibleException) {
      skipped.put(item, thrown.getMessage());
      return Optional.empty();
    }
    return Optional.of(failure(item, Kind.INVALID, "nothing was changed: " + thrown));
  }

  private void load(Bytes json) {
    try {
      var revision =
          cache
              .filter(it -> !it.mayBeModified && it.document.equals(json))
              .map(Cached::state)
              .orElseGet(() -> codec.types.state.decode(json.text()));
      state = revision.value();
      stored = revision;
    } catch (Codec.IncompatibleException e) {
      unreadable = Optional.of(e.getMessage());
    }
  }

  @SuppressWarnings("unchecked") // only the requests of this state are registered
  private Answered run(Item item, boolean encodes) {
    if (item.verdict.isPresent()) {
      return failure(item, item.verdict.get());
    }
    Optional<String> key = call instanceof Submit it ? it.qualifiedKey() : Optional.empty();
    var keyed = view.state().replies().keyed();
    var byKey = keyed.heap();
    var first =
        key.flatMap(it -> keyed.find(it, evidence, view.time())).or(() -> key.map(keys::get));
    if (first.isPresent()) {
      return repeated(item, (Submit) call, first.get());
    } else if (key.isPresent() && byKey.bytes() >= view.sizes().sessionBytes()) {
      return failure(
          item,
          Kind.UNAVAILABLE,
          "the idempotency keys have reached %d bytes of heap: check the cluster journal, or shorten %s"
              .formatted(byKey.bytes(), RecordExecutor.KEY_WINDOW));
    }
    var request = (RecordMachine.Request<S, ?>) decode();
    String name = request.getClass().getSimpleName();
    var lacking = votersWhere(build -> writes() && !build.commands().contains(name));
    if (!lacking.isEmpty()) {
      return failure(
          item,
          Kind.UNAVAILABLE,
          "the voters %s do not know the command '%s': retry when the deploy is complete"
              .formatted(lacking, name));
    } else if (stored == null) {
      throw new NotHereException(
          unreadable.orElse("the replica has diverged, and is being rebuilt"));
    } else if (writes()) {
      int version = codec.types.state.version();
      int current = stored.version();
      requireReadable(build -> current <= build.maxVersion() && build.maxVersion() < version);
      isExposed = true;
      isSuspect = true;
    }
    steps.begin(name, REQUEST_TIMEOUT);
    running = item;
    Object result = Callbacks.call(() -> execute(request), thrown -> thrown);
    steps.begin(STATE_STEP, STATE_TIMEOUT);
    running = null;
    if (result instanceof Throwable thrown) {
      boolean isMeant = thrown instanceof RejectedException;
      if (!isMeant) {
        defects.put(name, thrown);
      }
      return failure(
          item, isMeant ? Kind.REFUSED : Kind.INVALID, RecordState.refusal(thrown).why());
    }
    var next = (RecordMachine.Result<S, ?>) result;
    Bytes reply = encode(name, next.reply());
    if (writes()) {
      state = encodes ? store(next.state()) : next.state();
      changes++;
      isSuspect = false;
      key.ifPresent(it -> keys.put(it, reply));
    }
    return answered(item, key, reply);
  }

  private Optional<RecordCalls.Fingerprint> fingerprint() {
    return call instanceof Submit it ? it.fingerprint() : Optional.empty();
  }

  private Answered repeated(Item item, Submit command, Bytes firstReply) {
    var first = (Answer) RecordCodec.ENVELOPES.message(firstReply.array());
    if (command.fingerprint().stream().allMatch(first::isFor)) {
      return answered(item, Optional.empty(), firstReply);
    }
    return failure(
        item,
        Kind.INVALID,
        "A different %s was already applied with the idempotency key '%s', so nothing was changed: use one key per command"
            .formatted(command.name(), command.key().orElseThrow()));
  }

  private Object decode() {
    try {
      return switch (call) {
        case Submit it -> codec.types.named(it.name()).request().decode(it.json()).exactValue();
        case RecordCalls.Query it ->
            codec.types.named(it.name()).request().decode(it.json()).exactValue();
        default -> codec.request((RecordCodec.Call) call);
      };
    } catch (IllegalArgumentException e) {
      throw new NotHereException(e.getMessage());
    }
  }

  private RecordMachine.Result<S, ?> execute(RecordMachine.Request<S, ?> request) {
    return writes()
        ? Objects.requireNonNull(
            ((RecordMachine.Command<S, ?>) request).applyTo(state), "the result is null")
        : new RecordMachine.Result<>(state, ((RecordMachine.Query<S, ?>) request).answer(state));
  }

  private Bytes encode(String name, Object value) {
    byte[] reply = encode(name, value, fingerprint());
    int max = writes() ? view.sizes().replyBytes() : view.sizes().readBytes();
    if (reply.length > max) { // The digest must not take space from the application.
      reply = encode(name, value, fingerprint().map(RecordCalls.Fingerprint::withoutDigest));
    }
    if (reply.length > max) {
      throw new IllegalArgumentException(
          "the reply would exceed %s = %d: request less at a time"
              .formatted(writes() ? SizeLimits.MAX_REPLY_BYTES : SizeLimits.MAX_READ_BYTES, max));
    }
    return new Bytes(reply);
  }

  private byte[] encode(String name, Object value, Optional<RecordCalls.Fingerprint> command) {
    return codec.bytes(
        call instanceof RecordCodec.Call
            ? RecordCodec.Reply.of(value)
            : new Answer(Kind.VALUE, codec.types.encodeReply(name, value), command));
  }

  private S store(S next) {
    var encoded = stored.replaceWith(next);
    requireReadable(build -> introducesConstant(encoded, build));
    stored = encoded;
    isExposed = false;
    return encoded.value();
  }

  /**
   * A state must not lock out a build that still runs, or that a majority has. Until the last voter
   * is restarted, a deploy can therefore be rolled back.
   */
  private void requireReadable(Predicate<Build> isLockedOut) {
    var behind = votersWhere(isLockedOut);
    if (behind.stream().anyMatch(discovered::contains)
        || 2 * behind.size() > view.voters().size()) {
      throw new NotHereException(
          "the voters %s could not read the next state: retry when the deploy is complete"
              .formatted(behind));
    }
  }

  private boolean introducesConstant(Decoded<S> next, Build to) {
    return !to.constants().equals(codec.types.constants)
        && codec.types.constants.stream()
            .anyMatch(it -> !to.constants().contains(it) && count(it, next) > count(it, stored));
  }

  private static long count(String text, Decoded<?> in) {
    return Pattern.compile(text, Pattern.LITERAL).matcher(in.json()).results().count();
  }

  private List<String> votersWhere(Predicate<Build> condition) {
    return view.state().buildsOf(view.voters()).stream()
        .filter(condition)
        .map(Build::voter)
        .toList();
  }

  private Answered failure(Item item, Kind kind, String reason) {
    return failure(item, Answer.failure(kind, reason));
  }

  private Answered failure(Item item, Answer answer) {
    Object reply = call instanceof RecordCodec.Call ? new Ask.Refusal(answer.text()) : answer;
    return answered(item, Optional.empty(), new Bytes(codec.bytes(reply)));
  }

  private static Answered answered(Item item, Optional<String> key, Bytes reply) {
    return new Answered(item.request.session(), item.request.id(), key, reply);
  }
}
