package dev.troupe.simulation.database;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Rewrites the common forms of PostgreSQL that H2 lacks: upserts, {@code RETURNING}, intervals, and
 * indexes that are built concurrently or that a foreign key refers to. Anything else stays as it
 * is, so that H2 names what it cannot run.
 */
final class PostgresSql {
  private static final Pattern TOKEN =
      Pattern.compile(
          "'[^']*+'|\"[^\"]*+\"|--[^\\n]*+|/\\*.*?\\*/|\\$\\$.*?\\$\\$|[\\p{L}\\w]++|\\s++|.",
          Pattern.DOTALL);
  private static final String NAME = "(?:[\\w.]|\"[^\"]*+\")++";
  private static final Pattern INSERT =
      Pattern.compile(
          "(?is)\\s*+INSERT\\s++INTO\\s++(%1$s)(?:\\s++AS\\s++(%1$s))?\\s*+(?:\\(([^()]*+)\\))?(.*)"
              .formatted(NAME));
  private static final Pattern TARGET = Pattern.compile("\\s*+\\(([^()]*+)\\)\\s*+");
  private static final Pattern CONCURRENTLY =
      Pattern.compile("(?i)^(\\s*+CREATE\\s++(?:UNIQUE\\s++)?INDEX\\s++)CONCURRENTLY\\b");
  private static final Pattern OWN_TYPE =
      Pattern.compile(
          "(?i)^CREATE\\s++(?:DOMAIN|TYPE)\\s++(?:IF\\s++NOT\\s++EXISTS\\s++)?\"?(jsonb|timestamptz)\\b");
  private static final Pattern INTERVAL =
      Pattern.compile(
          "(?i)\\b(INTERVAL)\\s++'(\\d++)\\s*+(second|minute|hour|day|month|year)s?'(?!')");
  private static final Pattern TRUNCATE =
      Pattern.compile("(?i)^TRUNCATE\\s++(?:TABLE\\s++)?(%s)$".formatted(NAME));
  private static final Pattern REFERENCE =
      Pattern.compile("(?i)\\bREFERENCES\\s++(%s)\\s*+(\\([^()]*+\\))".formatted(NAME));

  /**
   * @param name quoted
   * @param type holds every value of the column
   */
  record Column(String name, String type) {}

  /** Describes the columns of a query. */
  interface Columns {
    List<Column> of(String query) throws SQLException;

    /** Returns whether a unique index has exactly these columns. */
    boolean areUnique(String query) throws SQLException;
  }

  private PostgresSql() {}

  /** Splits a script into its statements, without comments. */
  static List<String> statements(String script) {
    var all = new ArrayList<String>();
    var current = new StringBuilder();
    for (String token : tokens(script.replaceFirst("^\uFEFF", ""))) {
      if (token.equals(";")) {
        all.add(current.toString());
        current.setLength(0);
      } else {
        current.append(token.startsWith("--") || token.startsWith("/*") ? " " : token);
      }
    }
    all.add(current.toString());
    return all.stream().filter(it -> !it.isBlank()).map(String::strip).toList();
  }

  static String translate(String sql, Columns columns) throws SQLException {
    List<String> given = statements(sql);
    var translated = new ArrayList<String>();
    for (String statement : given) {
      String plain = CONCURRENTLY.matcher(statement).replaceFirst("$1");
      plain = OWN_TYPE.matcher(plain).replaceFirst("DROP DOMAIN IF EXISTS $1 CASCADE; $0");
      plain = TRUNCATE.matcher(plain).replaceFirst("DELETE FROM $1"); // H2 could not roll it back
      plain = INTERVAL.matcher(plain).replaceAll("$1 '$2' $3");
      translated.add(withoutReturning(plain, columns));
    }
    return translated.equals(given) ? sql : String.join(";", translated);
  }

  /** Returns the constraints that H2 wants for foreign keys, where PostgreSQL takes an index. */
  static List<String> constraintsFor(String sql) {
    return REFERENCE
        .matcher(sql)
        .results()
        .map(it -> "ALTER TABLE %s ADD UNIQUE %s".formatted(it.group(1), it.group(2)))
        .toList();
  }

  private static String withoutReturning(String sql, Columns columns) throws SQLException {
    List<String> parts = split(sql, "RETURNING");
    if (parts.size() == 1) {
      return withoutUpsert(sql, columns);
    }
    parts = split(numbered(sql), "RETURNING");
    String rows = sql.regionMatches(true, 0, "DELETE", 0, 6) ? "OLD" : "FINAL";
    return "SELECT %s FROM %s TABLE (%s)"
        .formatted(parts.getLast(), rows, withoutUpsert(parts.getFirst(), columns));
  }

  private static String withoutUpsert(String sql, Columns known) throws SQLException {
    List<String> parts = split(numbered(sql), "ON", "CONFLICT");
    var insert = INSERT.matcher(parts.getFirst());
    List<String> conflict = split(parts.getLast(), "DO");
    var target = TARGET.matcher(conflict.getFirst());
    if (parts.size() == 1 || conflict.size() == 1 || !insert.matches() || !target.matches()) {
      return sql;
    }
    String table = insert.group(1);
    String alias = insert.group(2) == null ? "" : insert.group(2);
    String row = alias.isEmpty() ? table : alias;
    String listed = insert.group(3) == null ? "*" : insert.group(3);
    List<Column> typed = known.of("SELECT " + listed + " FROM " + table);
    List<String> columns = typed.stream().map(Column::name).toList();
    if (!known.areUnique("SELECT " + target.group(1) + " FROM " + table)) {
      throw new SQLException(
          "ON CONFLICT (%s) needs a unique index on these columns of %s"
              .formatted(target.group(1), table),
          "42P10");
    }
    String sameKey =
        names(target.group(1)).stream()
            .map(it -> "%s.%s = excluded.%2$s".formatted(row, it))
            .collect(Collectors.joining(" AND "));
    return "MERGE INTO %s %s USING (%s) excluded(%s) ON %s %s WHEN NOT MATCHED THEN INSERT (%4$s) VALUES (excluded.%7$s)"
        .formatted(
            table,
            alias,
            withTypes(insert.group(4), typed),
            String.join(", ", columns),
            sameKey,
            whenMatched(conflict.getLast()),
            String.join(", excluded.", columns));
  }

  /** H2 takes a parameter in a list of values for text, unless it is cast. */
  private static String withTypes(String source, List<Column> columns) {
    if (!source.strip().regionMatches(true, 0, "VALUES", 0, 6)) {
      return source;
    }
    var result = new StringBuilder();
    int depth = 0;
    int column = 0;
    for (String token : tokens(source)) {
      boolean endsValue = depth == 1 && (token.equals(",") || token.equals(")"));
      if (endsValue) {
        result.append(" AS " + columns.get(Math.min(column++, columns.size() - 1)).type() + ")");
      }
      result.append(token);
      depth += nesting(token);
      if (depth == 1 && (token.equals(",") || token.equals("("))) {
        column = token.equals("(") ? 0 : column;
        result.append("CAST(");
      }
    }
    return result.toString();
  }

  private static int nesting(String token) {
    return switch (token) {
      case "(", "[" -> 1;
      case ")", "]" -> -1;
      default -> 0;
    };
  }

  private static String whenMatched(String action) {
    if (action.strip().equalsIgnoreCase("NOTHING")) {
      return "";
    }
    List<String> update = split(action, "WHERE");
    String condition = update.size() == 1 ? "" : "AND (" + update.getLast() + ") ";
    return "WHEN MATCHED " + condition + "THEN " + update.getFirst();
  }

  /** Numbers the parameters, so that clauses can change their order. */
  private static String numbered(String sql) {
    var result = new StringBuilder();
    List<String> tokens = tokens(sql);
    int count = 0;
    for (int i = 0; i < tokens.size(); i++) {
      result.append(tokens.get(i));
      boolean hasNumber = i + 1 < tokens.size() && Character.isDigit(tokens.get(i + 1).charAt(0));
      if (tokens.get(i).equals("?") && !hasNumber) {
        result.append(++count);
      }
    }
    return result.toString();
  }

  /** Splits at the first of these keywords outside parentheses. One part if they are absent. */
  private static List<String> split(String sql, String... keywords) {
    List<MatchResult> words =
        TOKEN.matcher(sql).results().filter(it -> !it.group().isBlank()).toList();
    int depth = 0;
    for (int i = 0; i + keywords.length <= words.size(); i++) {
      depth += nesting(words.get(i).group());
      int equal = 0;
      while (equal < keywords.length
          && words.get(i + equal).group().equalsIgnoreCase(keywords[equal])) {
        equal++;
      }
      if (depth == 0 && equal == keywords.length) {
        return List.of(
            sql.substring(0, words.get(i).start()), sql.substring(words.get(i + equal - 1).end()));
      }
    }
    return List.of(sql);
  }

  private static List<String> names(String list) {
    return Pattern.compile(",").splitAsStream(list).map(String::strip).toList();
  }

  private static List<String> tokens(String sql) {
    return TOKEN.matcher(sql).results().map(MatchResult::group).toList();
  }
}
