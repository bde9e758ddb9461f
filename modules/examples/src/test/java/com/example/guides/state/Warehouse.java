package com.example.guides.state;

import com.example.shop.Order;
import dev.troupe.consensus.extension.Consensus;
import dev.troupe.consensus.extension.RecordMachine;
import dev.troupe.consensus.extension.RecordMachine.Command;
import dev.troupe.consensus.extension.RecordMachine.Query;
import dev.troupe.consensus.extension.RecordMachine.Result;
import dev.troupe.core.extension.RejectedException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** Sells five anvils, and never a sixth. */
final class Warehouse {
  private Warehouse() {}

  record Stock(int left) {}

  record Reserve(int quantity) implements Command<Stock, Integer> {
    @Override
    public Result<Stock, Integer> applyTo(Stock stock) {
      int left = stock.left() - quantity;
      if (left < 0) {
        throw new RejectedException("only " + stock.left() + " left");
      }
      return new Result<>(new Stock(left), left); // the next state, and the reply
    }
  }

  record Left() implements Query<Stock, Integer> {
    @Override
    public Integer answer(Stock stock) {
      return stock.left();
    }
  }

  static RecordMachine<Stock> start(ActorSystem<?> system) {
    return Consensus.get(system).stateMachine("anvils", new Stock(5), Reserve.class, Left.class);
  }

  static CompletionStage<Integer> reserve(RecordMachine<Stock> anvils, Order order) {
    return anvils.submit(order.id(), new Reserve(order.quantity()));
  }
}
