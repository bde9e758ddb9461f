package com.example.guides.firstsaga;

import com.example.shop.Cards;
import com.example.shop.Order;
import dev.troupe.core.extension.RejectedException;
import java.time.Duration;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

public class Main {

  /** Takes an order's id and an item, and orders three of that item. */
  public static void main(String[] args) throws Exception {
    var order = new Order(args[0], "ada", args[1], 3);
    var system = ActorSystem.create(Behaviors.empty(), "shop");
    try {
      var orders = Checkout.register(system, new PrintedCards(System.out::println), Main::ship);
      var saga = orders.run(order.id(), order, Duration.ofMinutes(1)).toCompletableFuture().get();
      System.out.println(order.id() + " is " + saga.status());
    } finally {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().get();
    }
  }

  static void ship(String key, Order order) {
    if (Boolean.getBoolean("crash")) {
      Runtime.getRuntime().halt(1);
    }
    if (order.item().equals("piano")) {
      throw new RejectedException("a piano is too heavy");
    }
    System.out.println("ship " + order.item() + " with key " + key);
  }

  record PrintedCards(Consumer<String> out) implements Cards {
    @Override
    public String charge(String key, long cents) {
      out.accept("charge " + cents + " cents");
      return "payment-1";
    }

    @Override
    public void refund(String key, String payment) {
      out.accept("refund " + payment);
    }
  }
}
