package com.example.market;

import dev.troupe.consensus.extension.Consensus;
import dev.troupe.consensus.extension.RecordMachine;
import java.util.List;

/**
 * The classes that differ between releases. Each release has its own class loader, so the parts
 * reach them through this interface.
 *
 * @param <O> the data of a saga, which is also a job's payload and a key's value
 * @param <S> the state of the participant
 * @param <L> the state of the state machine
 */
public interface Code<O extends Code.Identified, S extends Code.Counted, L extends Record> {
  /** A value that belongs to one request. */
  interface Identified {
    long id();
  }

  /** A number of items. */
  interface Counted {
    int count();
  }

  /** What a replica of the state machine holds. */
  record Statement(List<Long> credits, String wholeState) {}

  Class<O> orderType();

  O order(long id, String padding);

  Class<S> stockType();

  S stock(int count);

  RecordMachine<L> startLedger(Consensus consensus);

  /**
   * Returns a command that adds the id to the credits.
   *
   * @param currency the first release has a bug for all but {@code EUR}
   * @param joinsQueue whether to add the id to the ordered set too
   */
  RecordMachine.Command<L, Integer> credit(
      long id, String currency, boolean joinsQueue, String padding);

  RecordMachine.Query<L, Statement> statement();
}
