package com.example.guides.jobs;

import com.example.shop.Mailer;
import com.example.shop.Order;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.extension.JobQueue;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

final class Receipts {

  private final JobQueue<Order> queue;

  Receipts(ActorSystem<?> system) {
    queue = CoordinationService.get(system).jobQueue("receipts", Order.class);
  }

  /** Call this at startup, on each node that should send mail. */
  void startWorker(Mailer mailer) {
    queue
        .withConcurrency(4)
        .handle(job -> mailer.send("receipt-" + job.payload().id(), "Thank you for your order"));
  }

  /** Call this on any node. The stage completes with the job's id once the job is stored. */
  CompletionStage<Long> request(Order order) {
    return queue.enqueue(order.id(), order);
  }
}
