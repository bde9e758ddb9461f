package dev.troupe.simulation.kernel;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/**
 * The trace of a run, hashed incrementally. Two runs with the same hash took the same steps at the
 * same times. There is only one level of detail, because observing must not change the run.
 */
public final class RunTrace {

  private static final int KEPT = 64; // a power of two
  private static final int MAX_WORDS = 10_000;
  private static final int RECENT = 256; // a power of two

  /** One entry: its time, host, category, action and subject. */
  public record Entry(long nanos, String where, String kind, String what, String subject) {
    @Override
    public String toString() {
      return "%.9f %s %s %s %s".formatted(nanos / 1e9, where, kind, what, subject);
    }
  }

  /** A reusable slot in the ring buffer of recent entries. */
  private static final class Slot {
    private long nanos;
    private CharSequence where;
    private String kind;
    private String what;
    private CharSequence subject;

    private Entry entry() {
      return new Entry(nanos, where.toString(), kind, what, subject.toString());
    }
  }

  private final TraceDigest digest = new TraceDigest();
  private final Map<String, Label> words = new HashMap<>(); // never iterated
  private final String[] recent = new String[RECENT];
  private final Label[] recentLabels = new Label[RECENT];
  private final Slot[] newest = new Slot[KEPT];
  private Consumer<Entry> listener;
  private long entries;
  private int labels;

  public RunTrace() {
    for (int i = 0; i < KEPT; i++) {
      newest[i] = new Slot();
    }
  }

  /** Returns the SHA-256 of all entries so far, in hexadecimal. */
  public String hash() {
    return digest.hash();
  }

  /** Returns the number of entries so far. */
  public long size() {
    return entries;
  }

  /** Returns the most recent entries, oldest first. */
  public List<Entry> last() {
    List<Entry> last = new ArrayList<>();
    for (long i = Math.max(0, entries - KEPT); i < entries; i++) {
      last.add(slot(i).entry());
    }
    return List.copyOf(last);
  }

  private Slot slot(long entry) {
    return newest[(int) entry & KEPT - 1];
  }

  /**
   * Passes all further entries to a listener, for example to write two runs to files and compare
   * them.
   */
  public void listen(Consumer<Entry> listener) {
    this.listener = listener;
  }

  /** Creates a label for a text of this run. */
  @API(status = API.Status.INTERNAL)
  public Label label(String text) {
    return new Label(define(text), text);
  }

  /** Returns the number for a new label. */
  int define(String text) {
    digest.define(text);
    return labels++;
  }

  /** Returns the same label for equal texts, as long as the cache is not full. */
  @API(status = API.Status.INTERNAL)
  public Label shared(String text) {
    return words.size() < MAX_WORDS || words.containsKey(text) ? word(text) : label(text);
  }

  /** Adds an entry. {@code kind} and {@code what} must come from small sets of words. */
  public void add(long nanos, CharSequence where, String kind, String what, CharSequence subject) {
    Label sort = word(kind);
    Label which = word(what);
    digest.begin(nanos, sort.number(), which.number());
    digest.text(where);
    digest.text(subject);
    Slot slot = slot(entries++);
    slot.nanos = nanos;
    slot.where = where;
    slot.kind = kind;
    slot.what = what;
    slot.subject = subject;
    if (listener != null) {
      listener.accept(slot.entry());
    }
  }

  /** Uses a small cache, since the same string instances recur. */
  private Label word(String text) {
    int place = text.hashCode() & RECENT - 1;
    if (recent[place] != text) {
      recentLabels[place] = words.computeIfAbsent(text, this::label);
      recent[place] = text;
    }
    return recentLabels[place];
  }
}
