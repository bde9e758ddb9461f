package com.example.market.v3;

import com.example.market.Code;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.apache.pekko.serialization.jackson.JacksonMigration;

/** Has renamed its field, with a migration as Pekko's manual describes it. */
public record Stock(int available) implements Code.Counted {
  @Override
  public int count() {
    return available;
  }

  public static final class Migration extends JacksonMigration {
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
}
