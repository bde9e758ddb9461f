package dev.troupe.cli.packetloss;

/**
 * Each customer orders 1, 2, 4 and 8 of an item that has the customer's name. The stock thus shows
 * which order was lost or doubled, and one of the four exceeds the credit and is compensated.
 */
record Order(int number) {

  String id() {
    return "o" + number;
  }

  String customer() {
    return "c" + number / 4;
  }

  int quantity() {
    return 1 << number % 4;
  }

  String path() {
    return "/orders/%s?customer=%s&item=%s&quantity=%s"
        .formatted(id(), customer(), customer(), quantity());
  }
}
