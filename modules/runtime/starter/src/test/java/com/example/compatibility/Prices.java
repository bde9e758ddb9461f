package com.example.compatibility;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.apache.pekko.serialization.jackson.JacksonMigration;

/** Stored classes, and migrations that show in a value's amount whether they were applied. */
final class Prices {
  private Prices() {}

  /** It never has a migration, so it shows what is stored. */
  record Unmigrated(long amount) {}

  record UnmigratedFee(String kind, long amount) {}

  record Price(long amount) {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
  @JsonSubTypes(@JsonSubTypes.Type(value = Fee.class, name = "fee"))
  sealed interface Charge {}

  record Fee(long amount) implements Charge {}

  public abstract static class Multiply extends JacksonMigration {
    private final int factor;

    Multiply(int factor) {
      this.factor = factor;
    }

    @Override
    public int currentVersion() {
      return 2;
    }

    @Override
    public JsonNode transform(int fromVersion, JsonNode json) {
      return ((ObjectNode) json).put("amount", factor * json.path("amount").asLong());
    }
  }

  public static final class ToCents extends Multiply {
    public ToCents() {
      super(100);
    }
  }

  public static final class ToMills extends Multiply {
    public ToMills() {
      super(1000);
    }
  }
}
