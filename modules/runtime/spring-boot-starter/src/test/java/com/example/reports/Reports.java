package com.example.reports;

import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.extension.JobQueue;
import jakarta.annotation.PostConstruct;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;

/** Starts a worker in each of the usual ways. No other bean asks for these beans. */
@Import({
  Reports.Handled.class,
  Reports.ByConstructor.class,
  Reports.ByField.class,
  Reports.BySetter.class,
  Reports.TroupeWorkers.class,
  Reports.ByWrapper.class
})
public class Reports {

  /** Collects the payloads of all jobs. */
  public static class Handled {
    public final BlockingQueue<String> payloads = new LinkedBlockingQueue<>();
  }

  private static JobQueue<String> work(CoordinationService service, String name, Handled handled) {
    var queue = service.jobQueue(name, String.class);
    queue.handle(job -> handled.payloads.add(job.payload()));
    return queue;
  }

  @Bean
  JobQueue<String> byMethod(CoordinationService coordination, Handled handled) {
    return work(coordination, "method", handled);
  }

  @Bean
  @Lazy
  JobQueue<String> explicitlyLazy(CoordinationService coordination, Handled handled) {
    return work(coordination, "lazy", handled);
  }

  @Bean
  String unrelated(Handled handled) {
    return handled.payloads.toString();
  }

  static class ByConstructor {
    ByConstructor(CoordinationService coordination, Handled handled) {
      work(coordination, "constructor", handled);
    }
  }

  static class ByField {
    @Autowired CoordinationService coordination;
    @Autowired Handled handled;

    @PostConstruct
    void start() {
      work(coordination, "field", handled);
    }
  }

  static class BySetter {
    @Autowired
    void start(ObjectProvider<CoordinationService> coordination, Handled handled) {
      work(coordination.getObject(), "setter", handled);
    }
  }

  interface Workers {
    void start(String queue);
  }

  record TroupeWorkers(CoordinationService coordination, Handled handled) implements Workers {
    @Override
    public void start(String queue) {
      work(coordination, queue, handled);
    }
  }

  static class ByWrapper {
    ByWrapper(Workers workers) {
      workers.start("wrapper");
    }
  }
}
