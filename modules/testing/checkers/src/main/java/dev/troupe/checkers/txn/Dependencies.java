package dev.troupe.checkers.txn;

import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.graph.Digraph;
import dev.troupe.checkers.graph.Paths;
import dev.troupe.checkers.txn.Finding.Edge;
import dev.troupe.checkers.txn.Writers.Writer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The dependencies between committed transactions: Adya's direct serialization graph. */
final class Dependencies {
  static final int WW = 1;
  static final int WR = 1 << 1;
  static final int RW = 1 << 2;
  static final int PROCESS = 1 << 3;
  static final int REALTIME = 1 << 4;

  /**
   * An rw edge from a transaction that also appended to the key. Snapshot isolation allows only
   * this order of the two appends; the other would lose an update.
   */
  static final int UPDATE = 1 << 5;

  private static final int NOWHERE = -1;

  private final List<Txn> txns;
  private final BitSet committed;
  private final Digraph graph;
  private String currentKey = "";
  // per edge: the key, and the element that its target appended or, for wr, read
  private final List<String> keyOf = new ArrayList<>();
  private final List<String> elementOf = new ArrayList<>();

  Dependencies(List<Txn> txns, BitSet committed) {
    this.txns = txns;
    this.committed = committed;
    this.graph = new Digraph(txns.size());
  }

  Digraph graph() {
    return graph;
  }

  /** Adds the edges that follow from one key. */
  void add(Versions versions, Writers writers) {
    currentKey = versions.key();
    if (!versions.trusted()) {
      return;
    }
    int size = versions.order().size();
    Txn[] installed =
        new Txn[size]; // by position; null if no committed transaction appended the element
    for (int place = 0; place < size; place++) {
      installed[place] =
          writers
              .of(versions.key(), versions.order().get(place))
              .map(Writer::txn)
              .filter(txn -> committed.get(txn.number()))
              .orElse(null);
    }
    int[] before = new int[size + 1]; // the previous installed position
    int[] after = new int[size + 1]; // the next installed position, including this one
    before[0] = NOWHERE;
    for (int place = 0; place < size; place++) {
      before[place + 1] = installed[place] == null ? before[place] : place;
    }
    after[size] = NOWHERE;
    for (int place = size - 1; place >= 0; place--) {
      after[place] = installed[place] == null ? after[place + 1] : place;
    }
    Unread unread = new Unread(versions, writers);
    for (int place = 0; place < size; place++) {
      if (installed[place] != null && before[place] != NOWHERE) {
        edge(installed[before[place]], installed[place], WW, versions.order().get(place));
      }
    }
    if (before[size] != NOWHERE) {
      unread.after(installed[before[size]], WW);
    }
    for (Observation read : versions.prefixes()) {
      int saw = read.elements().size();
      if (before[saw] != NOWHERE) {
        String element = versions.order().get(before[saw]);
        edge(installed[before[saw]], read.reader(), WR, element);
      }
      if (after[saw] == NOWHERE) {
        unread.after(read.reader(), RW);
        if (read.reader().appendsTo(read.key())) {
          unread.after(read.reader(), UPDATE);
        }
      } else {
        edge(read.reader(), installed[after[saw]], RW, versions.order().get(after[saw]));
      }
    }
  }

  /** Orders each transaction after the previous one that its process committed. */
  void addProcessOrder() {
    Map<Integer, Txn> last = new TreeMap<>();
    for (Txn txn : txns) {
      int process = txn.call().invocation().process();
      Txn before = last.get(process);
      if (committed.get(txn.number()) && before != null) {
        edge(before, txn, PROCESS, "");
      }
      if (txn.ok()) {
        last.put(process, txn);
      }
    }
  }

  /**
   * Orders each transaction after all that committed before it began, through a chain of auxiliary
   * vertices.
   */
  void addRealTime() {
    TreeMap<Long, Txn> ends = new TreeMap<>();
    for (Txn txn : txns) {
      if (txn.ok()) {
        ends.put(txn.call().endIndex(), txn);
      }
    }
    int now = NOWHERE;
    for (Txn txn : txns) {
      while (!ends.isEmpty() && ends.firstKey() < txn.call().invocation().index()) {
        int next = graph.joint();
        if (now != NOWHERE) {
          edge(now, next, REALTIME, "");
        }
        edge(ends.pollFirstEntry().getValue().number(), next, REALTIME, "");
        now = next;
      }
      if (now != NOWHERE && committed.get(txn.number())) {
        edge(now, txn.number(), REALTIME, "");
      }
    }
  }

  /** Converts a path in the graph to edges between transactions, with their reasons. */
  List<Edge> explain(List<Integer> path) {
    List<Edge> edges = new ArrayList<>();
    for (Paths.Hop hop : Paths.hops(graph, path)) {
      Txn from = txns.get(graph.from(hop.first()));
      Txn to = txns.get(graph.to(hop.last()));
      edges.add(new Edge(from, to, why(from, to, hop.first(), hop.last())));
    }
    return edges;
  }

  private String why(Txn from, Txn to, int first, int last) {
    String a = from.told();
    String b = to.told();
    String key = Values.plain(keyOf.get(first));
    String element = Values.plain(elementOf.get(last));
    return switch (graph.kind(first)) {
      case PROCESS ->
          "%s came before %s in process %d".formatted(a, b, from.call().invocation().process());
      case REALTIME -> "%s had ended before %s began".formatted(a, b);
      case WW -> "%s appended to %s before %s appended %s".formatted(a, key, b, element);
      case WR -> "%s appended %s to %s, which %s read".formatted(a, element, key, b);
      default -> "%s read %s before %s appended %s".formatted(a, key, b, element);
    };
  }

  private void edge(Txn from, Txn to, int kind, String element) {
    if (from != to) {
      edge(from.number(), to.number(), kind, element);
    }
  }

  private void edge(int from, int to, int kind, String element) {
    graph.edge(from, to, kind);
    keyOf.add(currentKey);
    elementOf.add(element);
  }

  /**
   * The committed appends to a key that no read shows. They follow all that were read, in an
   * unknown order. Two chains of auxiliary vertices, one from each end, let a transaction reach
   * every such writer except itself.
   */
  private final class Unread {
    private final Map<Integer, Integer> places = new LinkedHashMap<>();
    private final List<String> elements = new ArrayList<>();
    private int[] upTo;
    private int[] from;

    Unread(Versions versions, Writers writers) {
      Set<String> shown = new LinkedHashSet<>(versions.order());
      writers
          .ofKey(versions.key())
          .forEach(
              (element, writer) -> {
                if (!shown.contains(element)
                    && committed.get(writer.txn().number())
                    && places.putIfAbsent(writer.txn().number(), elements.size()) == null) {
                  elements.add(element);
                }
              });
    }

    /** Orders the transaction before all of these writers except itself. */
    void after(Txn txn, int kind) {
      if (elements.isEmpty()) {
        return;
      }
      link();
      int own = places.getOrDefault(txn.number(), elements.size());
      if (own > 0) {
        edge(txn.number(), upTo[own - 1], kind, "");
      }
      if (own < elements.size() - 1) {
        edge(txn.number(), from[own + 1], kind, "");
      }
    }

    private void link() {
      if (upTo != null) {
        return;
      }
      int size = elements.size();
      upTo = new int[size];
      from = new int[size];
      for (int i = 0; i < size; i++) {
        upTo[i] = graph.joint();
        from[i] = graph.joint();
      }
      places.forEach(
          (txn, i) -> {
            edge(upTo[i], txn, 0, elements.get(i));
            edge(from[i], txn, 0, elements.get(i));
            if (i > 0) {
              edge(upTo[i], upTo[i - 1], 0, "");
              edge(from[i - 1], from[i], 0, "");
            }
          });
    }
  }
}
