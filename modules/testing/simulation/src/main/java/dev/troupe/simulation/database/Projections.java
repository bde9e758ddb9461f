package dev.troupe.simulation.database;

import dev.troupe.simulation.database.Table.Row;
import dev.troupe.simulation.kernel.Host;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.apiguardian.api.API;

/** Follows how far each live query of Pekko Projections has read. */
@API(status = API.Status.INTERNAL)
public final class Projections {
  private record Query(Table table, Predicate<Row> wanted, List<Reader> readers) {
    boolean isRead() {
      readers.removeIf(it -> !it.node.alive());
      return !readers.isEmpty();
    }

    long unread(long end) {
      long position = readers.stream().mapToLong(it -> it.position).min().orElseThrow();
      return table.rows(position, wanted).stream().filter(it -> it.position() <= end).count();
    }
  }

  private static final class Reader {
    private final Host node;
    private long position;

    Reader(Host node, long position) {
      this.node = node;
      this.position = position;
    }
  }

  private final Map<String, Query> queries = new LinkedHashMap<>();
  private boolean isFollowing;

  Projections() {}

  /** Off by default, because it adds steps to a run. */
  public void follow() {
    isFollowing = true;
  }

  /** Returns the queries that projections have started, such as {@code the tag 'carts'}. */
  public List<String> names() {
    return List.copyOf(queries.keySet());
  }

  /** Returns the tags of the rows that no projection selects. */
  public List<String> unreadTags(SimulatedDatabase database) {
    return Stream.of(database.events(), database.states())
        .flatMap(table -> table.rows(0, row -> !isSelected(table, row)).stream())
        .flatMap(row -> row.tags().stream())
        .distinct()
        .sorted()
        .toList();
  }

  private boolean isSelected(Table table, Row row) {
    return queries.values().stream()
        .anyMatch(it -> it.table().equals(table) && it.wanted().test(row));
  }

  /** Forgets the projections that do not run, which a new release may have removed. */
  public void forgetStopped() {
    queries.values().removeIf(it -> !it.isRead());
  }

  /** Returns a function that describes the projections that lack what is stored now. */
  public Supplier<List<String>> behindNow() {
    var ends =
        queries.entrySet().stream()
            .collect(Collectors.toMap(Map.Entry::getKey, it -> it.getValue().table().size()));
    return () -> {
      var behind = new ArrayList<String>();
      queries.forEach(
          (name, query) -> {
            long end = ends.getOrDefault(name, 0L);
            if (!query.isRead()) {
              behind.add("the projection of %s runs nowhere".formatted(name));
            } else if (query.unread(end) > 0) {
              behind.add(
                  "the projection of %s is %d rows behind".formatted(name, query.unread(end)));
            }
          });
      return behind;
    };
  }

  Source<Row, NotUsed> watch(
      String name,
      Table table,
      Predicate<Row> wanted,
      Host node,
      long after,
      Source<Row, NotUsed> rows) {
    if (!isFollowing || !isCalledByProjection()) {
      return rows;
    }
    var readers =
        queries.computeIfAbsent(name, it -> new Query(table, wanted, new ArrayList<>())).readers();
    var reader = new Reader(node, after);
    return rows.map(
            row -> {
              reader.position = row.position();
              return row;
            })
        .watchTermination(
            (unused, end) -> {
              readers.add(reader);
              end.whenComplete((done, failure) -> readers.remove(reader));
              return unused;
            });
  }

  private static boolean isCalledByProjection() {
    return StackWalker.getInstance()
        .walk(
            all ->
                all.anyMatch(it -> it.getClassName().startsWith("org.apache.pekko.projection.")));
  }
}
