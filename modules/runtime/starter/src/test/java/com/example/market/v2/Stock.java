package com.example.market.v2;

import com.example.market.Code;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.apache.pekko.serialization.jackson.JacksonMigration;

/** Can read the next release's form, so that it can be rolled back to. */
public record Stock(int left) implements Code.Counted {
  @Override
  public int count() {
    return left;
  }

  public static final class Migration extends JacksonMigration {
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
}
