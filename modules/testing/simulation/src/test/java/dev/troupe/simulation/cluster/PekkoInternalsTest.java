package dev.troupe.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.remote.RemoteActorRefProvider;
import org.apache.pekko.remote.artery.tcp.ArteryTcpTransport;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** The Pekko internals that simulated clusters rely on. These tests can fail after an upgrade. */
class PekkoInternalsTest {

  @Test
  void simulationReplacesPekkosTransport() throws IOException {
    List<String> made = new ArrayList<>();
    new ClassReader(RemoteActorRefProvider.class.getName())
        .accept(
            new ClassVisitor(Opcodes.ASM9) {
              @Override
              public MethodVisitor visitMethod(
                  int access, String method, String type, String signature, String[] thrown) {
                return new MethodVisitor(Opcodes.ASM9) {
                  @Override
                  public void visitMethodInsn(
                      int code, String owner, String name, String type, boolean isInterface) {
                    if (owner.equals(Type.getInternalName(ArteryTcpTransport.class))) {
                      made.add(method + " " + name + type);
                    }
                  }
                };
              }
            },
            0);
    assertThat(made)
        .as(
            "Pekko creates its transport differently from 1.7.0: see the constant ARTERY in CallSites, and ClusterRemoting.transport")
        .isNotEmpty()
        .containsOnly(
            "init <init>(Lorg/apache/pekko/actor/ExtendedActorSystem;Lorg/apache/pekko/remote/RemoteActorRefProvider;Z)V");
  }

  /** Every node knows all others, so a copy per node would dominate memory use. */
  @Test
  void nodesShareTheAddressesAndPathsOfOthers() {
    Set<Address> addresses = Collections.newSetFromMap(new IdentityHashMap<>());
    Set<ActorPath> paths = Collections.newSetFromMap(new IdentityHashMap<>());
    var world =
        Simulation.seeded(1)
            .nodes(4, node -> Behaviors.empty())
            .config("pekko.actor.provider = cluster");
    try (var sim = world.start()) {
      Shop.awaitWholeCluster(sim);
      for (var node : sim.nodes().subList(0, 3)) {
        node.call(
            "look",
            system -> {
              Cluster.get(system).state().getMembers().forEach(it -> addresses.add(it.address()));
              var provider = ((ExtendedActorSystem) Adapter.toClassic(system)).provider();
              paths.add(provider.resolveActorRef("pekko://simulation@node-n4:25520/user#1").path());
            });
      }
      sim.runFor(Duration.ofSeconds(1));
    }
    assertThat(addresses).as("Address.apply has changed: see TARGETS in CallSites").hasSize(4);
    assertThat(paths).as("internalResolveActorRef has changed: see CallSites").hasSize(1);
  }
}
