package dev.troupe.simulation.example.bank;

import com.typesafe.config.ConfigFactory;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;

/** Starts a node of the bank with the roles in its arguments. */
public final class BankMain {

  private BankMain() {}

  public static void main(String[] roles) {
    var config =
        ConfigFactory.parseString(Bank.SETTINGS + "\npekko.cluster.roles = " + List.of(roles));
    ActorSystem.create(Bank.guardian(), "bank", config)
        .getWhenTerminated()
        .toCompletableFuture()
        .join();
  }

  static final class WithoutArguments {
    static void main() {
      BankMain.main(new String[] {"clerk"});
    }
  }

  static final class OfAnInstance {
    static void main() {
      throw new AssertionError("Java prefers the method with arguments");
    }

    void main(String[] roles) {
      BankMain.main(roles);
    }
  }

  static final class OfAnInstanceWithoutArguments {
    void main() {
      BankMain.main(new String[] {"clerk"});
    }
  }
}
