package com.example.shop;

/** An order, which is the data of its saga. The client chooses the id. */
public record Order(String id, String customer, String item, int quantity) {

  public Order {
    if (!customer.matches("[a-z0-9]{1,40}") || !item.matches("[a-z0-9]{1,40}")) {
      throw new IllegalArgumentException("customer and item: use 1 to 40 of a-z and 0-9");
    }
    if (quantity < 1 || quantity > 1000) {
      throw new IllegalArgumentException("quantity " + quantity + ": use 1 to 1000");
    }
  }

  /** Every item costs one dollar. */
  public long cents() {
    return quantity * 100L;
  }
}
