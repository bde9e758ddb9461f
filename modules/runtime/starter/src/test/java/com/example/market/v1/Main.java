package com.example.market.v1;

import com.example.market.Code;
import com.example.market.Run;
import dev.troupe.consensus.extension.Consensus;
import dev.troupe.consensus.extension.RecordMachine;
import org.apache.pekko.actor.typed.Behavior;

/** The entry point of every release. */
public final class Main implements Code<Order, Stock, Ledger> {
  static Behavior<Void> guardian() {
    return Run.guardian(new Main());
  }

  @Override
  public Class<Order> orderType() {
    return Order.class;
  }

  @Override
  public Order order(long id, String padding) {
    return Order.of(id, Shipping.values()[(int) (id % Shipping.values().length)], padding);
  }

  @Override
  public Class<Stock> stockType() {
    return Stock.class;
  }

  @Override
  public Stock stock(int count) {
    return new Stock(count);
  }

  @Override
  public RecordMachine<Ledger> startLedger(Consensus consensus) {
    return Commands.start(consensus);
  }

  @Override
  public RecordMachine.Command<Ledger, Integer> credit(
      long id, String currency, boolean joinsQueue, String padding) {
    return Commands.choose(new Credit(id, currency, joinsQueue, padding));
  }

  @Override
  public RecordMachine.Query<Ledger, Code.Statement> statement() {
    return new Read();
  }
}
