package dev.troupe.clusterjournal.shop;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonSubTypes.Type;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.troupe.core.Wire;

/** What a customer asks of a cart, and its event if the cart allows it. */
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
