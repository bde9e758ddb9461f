package dev.troupe.simulation.guard;

import static org.objectweb.asm.Opcodes.DUP;

import java.util.List;
import java.util.Set;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Rewrites the calls of one class. */
final class CallSites extends Sites {

  private static final String FORBIDDEN_REFERENCES =
      "dev/troupe/simulation/guard/ForbiddenReferences";
  private static final String FUTURE = "java/util/concurrent/CompletableFuture";
  private static final String LOCAL_RANDOM = "java/util/concurrent/ThreadLocalRandom";
  private static final String LEGACY_RANDOM = "dev/troupe/simulation/guard/LegacyRandom";
  private static final String EXECUTOR = "Ljava/util/concurrent/Executor;";

  private static final String CLOCK = "Ljava/time/Clock;";
  private static final MethodSet OPENS_URL =
      MethodSet.of("java/net/URL.openConnection", "java/net/URL.openStream");
  private static final String ARTERY = "org/apache/pekko/remote/artery/tcp/ArteryTcpTransport";
  private static final String TRANSPORT = "Lorg/apache/pekko/remote/RemoteTransport;";
  private static final String REMOTING = "dev/troupe/simulation/pekko/ClusterRemoting";

  private static final String REFERENCES =
      "Lorg/apache/pekko/remote/serialization/ActorRefResolveThreadLocalCache;";
  private static final String TARGETS = "dev/troupe/simulation/pekko/Targets";

  private static final String FAILED =
      "org/apache/pekko/actor/typed/internal/BehaviorImpl$FailedBehavior";
  private static final String FAILURES = "dev/troupe/simulation/pekko/Failures";

  private static final String PERSISTENCE = "org/apache/pekko/persistence/Persistence";
  private static final String MERGE = "dev/troupe/simulation/pekko/substitutes/ConfigMerge";

  private static final String CLUSTER_DAEMON = "org/apache/pekko/cluster/ClusterCoreDaemon";
  private static final String JOIN_KEYS = "dev/troupe/simulation/pekko/substitutes/JoinKeys";

  private static final String READ_BACK = "dev/troupe/simulation/pekko/ReadBackCheck";
  private static final MethodSet UPSERTS =
      MethodSet.of(
          "org/apache/pekko/persistence/state/scaladsl/DurableStateUpdateStore.upsertObject",
          "org/apache/pekko/persistence/state/javadsl/DurableStateUpdateStore.upsertObject");

  private static final String BOOTSTRAP =
      "(Ljava/lang/invoke/MethodHandles$Lookup;Ljava/lang/String;Ljava/lang/invoke/MethodType;)"
          + "Ljava/lang/invoke/CallSite;";

  /** Types whose asynchronous methods default to the common pool. */
  private static final Set<String> FUTURES =
      Set.of(
          FUTURE,
          "java/util/concurrent/CompletionStage",
          "scala/concurrent/impl/FutureConvertersImpl$CF");

  /** Pekko classes that generate names from a JVM-wide counter. */
  private static final List<String> COUNTING =
      List.of(
          "org/apache/pekko/event/ActorClassificationUnsubscriber",
          "org/apache/pekko/event/EventStreamUnsubscriber",
          "org/apache/pekko/persistence/",
          "org/apache/pekko/stream/impl/SeqActorName");

  private static final String VERSION_VECTORS = "org/apache/pekko/cluster/ddata/.*VersionVector";

  private static final MethodSet INCREMENTS =
      MethodSet.of(
          "java/util/concurrent/atomic/AtomicInteger.getAndIncrement",
          "java/util/concurrent/atomic/AtomicInteger.incrementAndGet",
          "java/util/concurrent/atomic/AtomicLong.getAndIncrement");

  private String parent;
  private boolean canLink;
  private boolean isProvider;
  private boolean startsPlugins;
  private boolean isShutdownPhase;

  /**
   * @param usersOwn true for application code, whose nondeterministic calls fail the run; false for
   *     libraries, which silently get simulated values
   */
  CallSites(ClassVisitor writer, boolean usersOwn) {
    super(writer, usersOwn);
  }

  @Override
  public void visit(
      int version, int access, String name, String signature, String parent, String[] interfaces) {
    this.parent = parent;
    canLink = (version & 0xFFFF) >= Opcodes.V1_7;
    isProvider = name.equals("org/apache/pekko/remote/RemoteActorRefProvider");
    startsPlugins = name.equals(PERSISTENCE) || name.startsWith(PERSISTENCE + "$");
    isShutdownPhase = name.endsWith("/CoordinatedShutdown$tasks$StrictPhaseDefinition");
    super.visit(version, access, name, signature, parent, interfaces);
  }

  @Override
  Code rewrite(MethodVisitor next, String method, String parameters) {
    return new Body(next);
  }

  private final class Body extends Code {

    private boolean isMadeElsewhere;
    private boolean isCopied;

    private Body(MethodVisitor writer) {
      super(writer);
    }

    /** Drops the DUP after a NEW that was removed. */
    @Override
    public void visitInsn(int opcode) {
      if (opcode == DUP && isMadeElsewhere && !isCopied) {
        isCopied = true;
      } else {
        super.visitInsn(opcode);
      }
    }

    /** Removes the NEW of Artery's transport. A factory method creates the transport instead. */
    @Override
    public void visitTypeInsn(int opcode, String type) {
      if (opcode == Opcodes.NEW && type.equals(ARTERY) && isProvider) {
        isMadeElsewhere = true;
        isCopied = false;
        return;
      }
      super.visitTypeInsn(opcode, opcode == Opcodes.NEW ? made(type) : type);
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String name, String descriptor, boolean isInterface) {
      String method = owner + "." + name;
      if (Replacement.isAmbient(owner, name, descriptor)) {
        refuse(method);
        ambient(name, descriptor);
      } else if (usersOwn && ForbiddenCalls.isDate(owner, name)) {
        passClock(method, descriptor);
        super.visitMethodInsn(opcode, owner, name, "(%s)L%s;".formatted(CLOCK, owner), false);
      } else if (usersOwn && OPENS_URL.contains(owner, name) && descriptor.startsWith("()")) {
        super.visitInsn(DUP);
        super.visitLdcInsn(method.replace('/', '.'));
        call(EscapeSites.ESCAPES, "url", "(Ljava/net/URL;Ljava/lang/String;)V");
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
      } else if (Replacement.isLinked(owner, name, descriptor)) {
        call(Replacement.ORDERED, name, descriptor);
      } else if (Replacement.isOf(owner, name) && canLink) {
        link(Replacement.ORDERED, "of", name, descriptor);
      } else if (isUnseeded(owner, name, descriptor)) {
        refuse("new " + owner);
        if (made(owner).equals(owner)) {
          ambient("seed", "()J");
          super.visitMethodInsn(opcode, owner, name, "(J)V", false);
        } else {
          super.visitMethodInsn(opcode, made(owner), name, descriptor, false);
        }
      } else if (opcode == Opcodes.INVOKEVIRTUAL && isRandom(owner, name) && canLink) {
        link(Replacement.AMBIENT, "onGenerator", name, withReceiver(owner, descriptor));
      } else if (owner.equals(LOCAL_RANDOM) && LegacyRandom.replaces(name, descriptor)) {
        call(LEGACY_RANDOM, name, withReceiver("java/util/Random", descriptor));
      } else if (isUnplaced(owner, name, descriptor)) {
        refuse(method);
        ambient("executor", "()" + EXECUTOR);
        super.visitMethodInsn(opcode, owner, name, placed(descriptor), isInterface);
      } else if (INCREMENTS.contains(owner, name) && type.matches(VERSION_VECTORS)) {
        ambient("nextVersion", withReceiver(owner, descriptor));
      } else if (isAmbientWithReceiver(owner, name, method)) {
        ambient(name, withReceiver(owner, descriptor));
      } else if (method.equals(ARTERY + ".<init>") && isMadeElsewhere) {
        isMadeElsewhere = false;
        call(REMOTING, "transport", descriptor.replace(")V", ")" + TRANSPORT));
      } else if (isProvider && name.equals("internalResolveActorRef")) {
        call(REMOTING, "resolve", withReceiver(owner, descriptor));
      } else if (method.equals("org/apache/pekko/actor/Address$.apply")
          && descriptor.contains("I)")) {
        call(TARGETS, "address", withReceiver(owner, descriptor));
      } else if (startsPlugins && method.equals("com/typesafe/config/Config.withFallback")) {
        call(MERGE, name, withReceiver(owner, descriptor));
      } else if (type.equals(CLUSTER_DAEMON)
          && name.equals("removeSensitiveKeys")
          && descriptor.startsWith("(Lcom/typesafe/config/Config;")) {
        call(JOIN_KEYS, name, withReceiver(owner, descriptor));
      } else if (opcode == Opcodes.INVOKEINTERFACE
          && UPSERTS.contains(owner, name)
          && !type.equals(READ_BACK)) {
        call(READ_BACK, name, withReceiver(owner, descriptor));
      } else if (isShutdownPhase && method.equals("scala/collection/immutable/Set.$plus$plus")) {
        call(Replacement.ORDERED, "union", withReceiver(owner, descriptor));
      } else if (usersOwn && method.equals("java/lang/System.identityHashCode")) {
        refuse(method);
        ambient(name, descriptor);
      } else {
        before(owner, name);

        beforeFailing(owner, name);
        boolean maker = opcode == Opcodes.INVOKESPECIAL && name.equals("<init>");
        super.visitMethodInsn(opcode, maker ? made(owner) : owner, name, descriptor, isInterface);
        if (isProvider && descriptor.equals("()" + REFERENCES)) {
          call(REMOTING, "cache", "(" + REFERENCES + ")" + REFERENCES);
        }
      }
    }

    /** Turns the argument of {@code now()} or {@code now(ZoneId)} into the node's clock. */
    private void passClock(String method, String descriptor) {
      if (descriptor.startsWith("()")) {
        refuse(method);
        ambient("systemDefaultZone", "()" + CLOCK);
      } else if (!descriptor.contains(CLOCK)) {
        refuse(method);
        ambient("system", "(Ljava/time/ZoneId;)" + CLOCK);
      }
    }

    /** Matches the instance methods that {@link Ambient} has under the same name. */
    private boolean isAmbientWithReceiver(String owner, String name, String method) {
      return INCREMENTS.contains(owner, name) && COUNTING.stream().anyMatch(type::startsWith)
          || !usersOwn && method.equals("scala/concurrent/Await$.result")
          || method.equals("scala/util/Random.self")
          || method.equals("org/apache/pekko/util/WallClock.currentTimeMillis");
    }

    /** Inserts a check before a forbidden call, or where a method reference to it is created. */
    private void before(String owner, String name) {
      if (!usersOwn) {
        return;
      }
      String call = name.equals("<init>") ? "new " + owner : owner + "." + name;
      if (ForbiddenCalls.isGenerator(owner, name)) {
        refuse(call);
      } else if (ForbiddenCalls.contains(owner, name)) {
        refuse(call, call.equals("new java/lang/Thread") ? "refuseThread" : "refuseUnsimulated");
      } else if (ForbiddenCalls.opensSocket(owner, name)) {
        super.visitLdcInsn(call.replace('/', '.'));
        call(EscapeSites.ESCAPES, "ownSocket", "(Ljava/lang/String;)V");
      } else if (ForbiddenCalls.isOfMachine(owner, name)) {
        refuse(call, "refuseToNodes");
      }
    }

    /** Reports the exception when Pekko creates the behavior of a failed typed actor. */
    private void beforeFailing(String owner, String name) {
      if (owner.equals(FAILED) && name.equals("<init>")) {
        super.visitInsn(DUP);
        call(FAILURES, "ends", "(Ljava/lang/Throwable;)V");
      }
    }

    /**
     * Returns the class to instantiate. A subclass must keep calling its real superclass
     * constructor.
     */
    private String made(String type) {
      String instead = type.equals(parent) ? type : Replacement.classFor(type, usersOwn);
      changed |= !instead.equals(type);
      return instead;
    }

    @Override
    public void visitInvokeDynamicInsn(
        String name, String descriptor, Handle bootstrap, Object... arguments) {
      Object[] replaced = arguments.clone();
      for (int i = 0; i < replaced.length; i++) {
        if (replaced[i] instanceof Handle handle) {
          before(handle.getOwner(), handle.getName());
          replaced[i] = replaced(handle);
        }
      }
      super.visitInvokeDynamicInsn(name, descriptor, bootstrap, replaced);
    }

    /** Rewrites a method reference. */
    private Handle replaced(Handle to) {
      if (Replacement.isAmbient(to.getOwner(), to.getName(), to.getDesc())) {
        return moved(to, usersOwn ? FORBIDDEN_REFERENCES : Replacement.AMBIENT);
      }
      if (Replacement.isLinked(to.getOwner(), to.getName(), to.getDesc())) {
        return moved(to, Replacement.ORDERED);
      }
      if (to.getTag() == Opcodes.H_NEWINVOKESPECIAL && !made(to.getOwner()).equals(to.getOwner())) {
        return new Handle(to.getTag(), made(to.getOwner()), to.getName(), to.getDesc(), false);
      }
      return to;
    }

    private Handle moved(Handle from, String owner) {
      changed = true;
      return new Handle(Opcodes.H_INVOKESTATIC, owner, from.getName(), from.getDesc(), false);
    }

    /** Replaces a call by one whose target a bootstrap method chooses. */
    private void link(String owner, String bootstrap, String name, String descriptor) {
      changed = true;
      super.visitInvokeDynamicInsn(
          name, descriptor, new Handle(Opcodes.H_INVOKESTATIC, owner, bootstrap, BOOTSTRAP, false));
    }

    private void ambient(String name, String descriptor) {
      call(Replacement.AMBIENT, name, descriptor);
    }

    private void refuse(String what) {
      refuse(what, "refuse");
    }

    private void refuse(String what, String how) {
      if (usersOwn) {
        super.visitLdcInsn(what.replace('/', '.'));
        ambient(how, "(Ljava/lang/String;)V");
      }
    }
  }

  /** Matches {@code new Random()} and similar constructors that seed themselves. */
  private static boolean isUnseeded(String owner, String name, String descriptor) {
    return name.equals("<init>")
        && descriptor.equals("()V")
        && (owner.equals("java/util/Random") || owner.equals("java/util/SplittableRandom"));
  }

  private static boolean isRandom(String owner, String name) {
    return owner.equals(LOCAL_RANDOM) && name.matches("next\\w+|ints|longs|doubles");
  }

  /** Matches a call that starts or continues a future on the common pool. */
  private static boolean isUnplaced(String owner, String name, String descriptor) {
    return isAsync(owner, name) && !descriptor.contains(EXECUTOR + ")");
  }

  static boolean isAsync(String owner, String name) {
    return FUTURES.contains(owner) && name.endsWith("Async");
  }

  private static String placed(String descriptor) {
    return descriptor.replace(")", EXECUTOR + ")");
  }

  static String withReceiver(String receiver, String descriptor) {
    return "(" + Type.getObjectType(receiver).getDescriptor() + descriptor.substring(1);
  }
}
