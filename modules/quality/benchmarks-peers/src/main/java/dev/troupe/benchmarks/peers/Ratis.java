package dev.troupe.benchmarks.peers;

import dev.troupe.benchmarks.load.Wait;
import dev.troupe.benchmarks.log.Contestant;
import dev.troupe.benchmarks.log.Loopback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.TimeDuration;

/** Apache Ratis with its segmented log, which is flushed before an entry is acknowledged. */
public final class Ratis implements Contestant {

  static final Factory FACTORY =
      new Factory(
          "Ratis 3.2.2",
          "gRPC; its segmented log, neither `unsafe-flush` nor `async-flush`; election timeouts of 1 to 2 s; `RaftServer.submitClientRequestAsync` at the leader",
          Ratis::new);

  private final List<RaftServer> servers = new ArrayList<>();
  private final RaftGroup group;
  private final ClientId client = ClientId.randomId();
  private final AtomicLong calls = new AtomicLong();
  private final RaftServer leader;

  private Ratis(Path folder) throws Exception {
    var peers = new ArrayList<RaftPeer>();
    var ports = Loopback.freePorts(3);
    for (int port : ports) {
      peers.add(
          RaftPeer.newBuilder()
              .setId("n" + peers.size())
              .setAddress(Loopback.HOST + ":" + port)
              .build());
    }
    group = RaftGroup.valueOf(RaftGroupId.randomId(), peers);
    for (int i = 0; i < peers.size(); i++) {
      Path data = Files.createDirectories(folder.resolve(peers.get(i).getId().toString()));
      servers.add(
          RaftServer.newBuilder()
              .setGroup(group)
              .setServerId(peers.get(i).getId())
              .setStateMachine(new Counter())
              .setProperties(properties(data, ports.get(i)))
              .build());
    }
    for (RaftServer server : servers) {
      server.start();
    }
    leader =
        Wait.forValue("there is a leader", () -> servers.stream().filter(this::leads).findFirst());
  }

  private static RaftProperties properties(Path data, int port) {
    var properties = new RaftProperties();
    GrpcConfigKeys.Server.setPort(properties, port);
    RaftServerConfigKeys.setStorageDir(properties, List.of(data.toFile()));
    // With the default of 150 to 300 ms, a leader on busy cores is deposed during a round.
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.ONE_SECOND);
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.ONE_SECOND.multiply(2));
    return properties;
  }

  private boolean leads(RaftServer server) {
    try {
      return server.getDivision(group.getGroupId()).getInfo().isLeaderReady();
    } catch (IOException notYet) {
      return false;
    }
  }

  @Override
  public void propose(byte[] command, Answer answer) {
    var request =
        RaftClientRequest.newBuilder()
            .setClientId(client)
            .setServerId(leader.getId())
            .setGroupId(group.getGroupId())
            .setCallId(calls.incrementAndGet())
            .setMessage(Message.valueOf(ByteString.copyFrom(command)))
            .setType(RaftClientRequest.writeRequestType())
            .build();
    try {
      leader
          .submitClientRequestAsync(request)
          .whenComplete((reply, failure) -> answer.committed(failure == null && reply.isSuccess()));
    } catch (IOException e) {
      answer.committed(false);
    }
  }

  @Override
  public void close() throws IOException {
    for (RaftServer server : servers) {
      server.close();
    }
  }

  private static final class Counter extends BaseStateMachine {
    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
      var entry = transaction.getLogEntry();
      updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
      return CompletableFuture.completedFuture(Message.EMPTY);
    }
  }
}
