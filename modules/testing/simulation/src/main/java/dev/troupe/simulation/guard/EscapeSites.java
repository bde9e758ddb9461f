package dev.troupe.simulation.guard;

import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ASTORE;

import java.util.Map;
import java.util.Set;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;

/**
 * Rewrites the places where a class reaches real sockets or thread pools. Pekko's and Scala's
 * methods are checked on entry, which covers all their callers while the application's line is
 * still on the stack. Pekko Management's HTTP calls go to the simulated network instead.
 */
final class EscapeSites extends Sites {

  static final String ESCAPES = "dev/troupe/simulation/guard/Escapes";

  private static final String HTTP = "org/apache/pekko/http/scaladsl/HttpExt";
  private static final String SERVER = "org/apache/pekko/http/scaladsl/ServerBuilder";
  private static final String MANAGEMENT = "org/apache/pekko/management/";
  private static final String SIMULATED = "dev/troupe/simulation/pekko/substitutes/ManagementHttp";
  private static final String DISCOVERY = "dev/troupe/simulation/pekko/SimulatedDiscovery";
  private static final String FUTURE = "Lscala/concurrent/Future;";
  private static final String CALLBACK = "scala/concurrent/impl/Promise$Transformation";
  private static final String CONTEXT = "Lscala/concurrent/ExecutionContext;";
  private static final String EXECUTOR = "Ljava/util/concurrent/Executor;";

  /** Extensions whose actors block on a selector or a name server. */
  private static final Map<String, String> EXTENSIONS =
      Map.of(
          "org/apache/pekko/io/TcpExt", "Pekko's TCP (Pekko IO, Streams or HTTP)",
          "org/apache/pekko/io/UdpExt", "Pekko's UDP",
          "org/apache/pekko/io/UdpConnectedExt", "Pekko's UDP",
          "org/apache/pekko/io/DnsExt", "Pekko's DNS client");

  /** These connect later, in an actor, so the TCP extension could not name their caller. */
  private static final Set<String> HTTP_CLIENTS =
      Set.of(
          "singleRequest",
          "singleWebSocketRequest",
          "webSocketClientFlow",
          "superPool",
          "connectionTo",
          "outgoingConnection",
          "outgoingConnectionHttps",
          "outgoingConnectionUsingContext",
          "cachedHostConnectionPool",
          "cachedHostConnectionPoolHttps",
          "newHostConnectionPool",
          "newHostConnectionPoolHttps");

  EscapeSites(ClassVisitor next, boolean usersOwn) {
    super(next, usersOwn);
  }

  @Override
  Code rewrite(MethodVisitor next, String method, String parameters) {
    return new Code(next) {

      @Override
      public void visitCode() {
        super.visitCode();
        if (method.equals("<init>") && EXTENSIONS.containsKey(type)) {
          refuse(EXTENSIONS.get(type));
        } else if (type.equals(HTTP) && HTTP_CLIENTS.contains(method)) {
          refuse("Pekko HTTP's " + method);
        } else if (type.equals(CALLBACK)
            && method.equals("<init>")
            && parameters.equals("(ILscala/Function1;" + CONTEXT + ")V")) {
          super.visitVarInsn(ALOAD, 3);
          call(ESCAPES, "context", "(" + CONTEXT + ")" + CONTEXT);
          super.visitVarInsn(ASTORE, 3);
        }
      }

      @Override
      public void visitMethodInsn(
          int opcode, String owner, String name, String descriptor, boolean isInterface) {
        if (type.startsWith(MANAGEMENT) && replacesInManagement(owner, name, descriptor)) {
          return;
        }
        if (usersOwn && CallSites.isAsync(owner, name) && descriptor.contains(EXECUTOR + ")")) {
          call(ESCAPES, "executor", "(" + EXECUTOR + ")" + EXECUTOR);
        }
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        if (type.startsWith(MANAGEMENT + "cluster/bootstrap/")
            && owner.equals("org/apache/pekko/discovery/ServiceDiscovery")
            && name.equals("lookup")
            && descriptor.endsWith(FUTURE)) {
          call(DISCOVERY, "insteadOf", "(" + FUTURE + ")" + FUTURE);
        }
      }

      private boolean replacesInManagement(String owner, String name, String descriptor) {
        if (owner.equals(SERVER) && name.equals("bind")
            || owner.equals(HTTP) && name.equals("singleRequest")) {
          call(SIMULATED, name, CallSites.withReceiver(owner, descriptor));
        } else if (owner.equals(HTTP) && name.equals("singleRequest$default$2")) {
          call(SIMULATED, "https", CallSites.withReceiver(owner, descriptor));
        } else if (owner.equals("java/time/LocalDateTime")
            && name.equals("now")
            && descriptor.startsWith("()")) {
          call(SIMULATED, name, descriptor);
        } else {
          return false;
        }
        return true;
      }

      private void refuse(String what) {
        super.visitLdcInsn(what);
        call(ESCAPES, "socket", "(Ljava/lang/String;)V");
      }
    };
  }
}
