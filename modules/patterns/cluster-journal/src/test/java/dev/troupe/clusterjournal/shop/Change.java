package dev.troupe.clusterjournal.shop;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonSubTypes.Type;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.troupe.core.Wire;

/** A customer's request to a cart. It becomes an event if the cart accepts it. */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
@JsonSubTypes({
  @Type(Change.Add.class),
  @Type(Change.Adjust.class),
  @Type(Change.Remove.class),
  @Type(Change.CheckOut.class)
})
sealed interface Change extends Wire {

  record Add(String item, int pieces) implements Change {}

  record Adjust(String item, int pieces) implements Change {}

  record Remove(String item) implements Change {}

  record CheckOut() implements Change {}
}
