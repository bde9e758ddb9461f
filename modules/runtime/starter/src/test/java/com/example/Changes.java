package com.example;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.serialization.jackson.JacksonMigration;

/** A record before and after each kind of change. */
final class Changes {
  private Changes() {}

  interface Counter<T> {
    int count();

    T next();
  }

  record Plain(int left) implements Counter<Plain> {
    public int count() {
      return left;
    }

    public Plain next() {
      return new Plain(left + 1);
    }
  }

  /** If a replay ran the old commands with this code, the count would be wrong. */
  record Fixed(int left) implements Counter<Fixed> {
    public int count() {
      return left;
    }

    public Fixed next() {
      return new Fixed(left == 0 ? 100 : left + 1);
    }
  }

  /** Its count is wrong if the other build has dropped the note. */
  record Noted(int left, Optional<String> note) implements Counter<Noted> {
    public int count() {
      return left;
    }

    public Noted next() {
      return new Noted(left > 1 && note.isEmpty() ? -1 : left + 1, Optional.of("fragile"));
    }
  }

  record Stepped(int left, int step) implements Counter<Stepped> {
    public int count() {
      return left;
    }

    public Stepped next() {
      return new Stepped(left + step, step);
    }
  }

  record Renamed(int available) implements Counter<Renamed> {
    public int count() {
      return available;
    }

    public Renamed next() {
      return new Renamed(available + 1);
    }
  }

  record Retyped(List<Integer> left) implements Counter<Retyped> {
    public int count() {
      return left.getFirst();
    }

    public Retyped next() {
      return new Retyped(List.of(count() + 1));
    }
  }

  record Migrated(int available) implements Counter<Migrated> {
    public int count() {
      return available;
    }

    public Migrated next() {
      return new Migrated(available + 1);
    }
  }

  record Prepared(int left) implements Counter<Prepared> {
    public int count() {
      return left;
    }

    public Prepared next() {
      return new Prepared(left + 1);
    }
  }

  record Slow(int left, Speed speed) implements Counter<Slow> {
    enum Speed {
      STANDARD
    }

    public int count() {
      return left;
    }

    public Slow next() {
      return new Slow(left + 1, Speed.STANDARD);
    }
  }

  record Fast(int left, Speed speed) implements Counter<Fast> {
    enum Speed {
      STANDARD,
      EXPRESS
    }

    public int count() {
      return left;
    }

    public Fast next() {
      return new Fast(left + 1, Speed.EXPRESS);
    }
  }

  public static class Rename extends JacksonMigration {
    @Override
    public int currentVersion() {
      return 2;
    }

    @Override
    public JsonNode transform(int fromVersion, JsonNode json) {
      var fields = (ObjectNode) json;
      return fields.set("available", fields.remove("left"));
    }
  }

  public static class RenameBack extends JacksonMigration {
    @Override
    public int currentVersion() {
      return 1;
    }

    @Override
    public int supportedForwardVersion() {
      return 2;
    }

    @Override
    public JsonNode transform(int fromVersion, JsonNode json) {
      var fields = (ObjectNode) json;
      return fields.set("left", fields.remove("available"));
    }
  }

  static final String MIGRATIONS =
      "pekko.serialization.jackson.migrations { \"%1$s$Migrated\" = \"%1$s$Rename\", \"%1$s$Prepared\" = \"%1$s$RenameBack\" }"
          .formatted(Changes.class.getName());
}
