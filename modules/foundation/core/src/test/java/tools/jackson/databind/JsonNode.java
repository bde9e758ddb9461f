package tools.jackson.databind;

/** Stands in for a tree of Jackson 3, whose {@code toString} returns its JSON. */
public class JsonNode {
  private final String json;

  public JsonNode(String json) {
    this.json = json;
  }

  @Override
  public String toString() {
    return json;
  }
}
