package dev.troupe.simulation.guard;

/** The calls that application code must not make in a step. Libraries are not checked for them. */
final class ForbiddenCalls {

  private static final MethodSet GENERATORS =
      MethodSet.of(
          "java/util/concurrent/ThreadLocalRandom.current", "java/security/SecureRandom.<init>");

  private static final MethodSet DATES =
      MethodSet.of(
          "java/time/LocalDateTime.now",
          "java/time/LocalDate.now",
          "java/time/LocalTime.now",
          "java/time/ZonedDateTime.now",
          "java/time/OffsetDateTime.now");

  private static final MethodSet THREADS =
      MethodSet.of(
          "java/lang/Thread.<init>",
          "java/lang/Thread.ofPlatform",
          "java/lang/Thread.ofVirtual",
          "java/lang/Thread.start",
          "java/lang/Thread.startVirtualThread",
          "java/util/Timer.<init>",
          "java/util/concurrent/ForkJoinPool.<init>",
          "java/util/concurrent/ForkJoinPool.commonPool",
          "java/util/concurrent/ThreadPoolExecutor.<init>",
          "java/util/concurrent/ScheduledThreadPoolExecutor.<init>",
          "java/util/concurrent/CompletableFuture.delayedExecutor",
          "java/util/concurrent/CompletableFuture.orTimeout",
          "java/util/concurrent/CompletableFuture.completeOnTimeout");

  /** The machine's real files and processes. */
  private static final MethodSet MACHINE =
      MethodSet.of(
          "java/io/FileInputStream.<init>",
          "java/io/FileOutputStream.<init>",
          "java/io/FileReader.<init>",
          "java/io/FileWriter.<init>",
          "java/io/RandomAccessFile.<init>",
          "java/nio/channels/AsynchronousFileChannel.open",
          "java/nio/channels/FileChannel.open",
          "java/lang/ProcessBuilder.start",
          "java/lang/Runtime.exec");

  private static final MethodSet SOCKETS =
      MethodSet.of(
          "java/nio/channels/AsynchronousServerSocketChannel.open",
          "java/nio/channels/AsynchronousSocketChannel.open",
          "java/nio/channels/DatagramChannel.open",
          "java/nio/channels/Selector.open",
          "javax/net/SocketFactory.createSocket",
          "javax/net/ssl/SSLSocketFactory.createSocket",
          "java/net/http/HttpClient.send",
          "java/net/http/HttpClient.sendAsync",
          "java/nio/channels/ServerSocketChannel.open",
          "java/nio/channels/SocketChannel.open",
          "java/net/DatagramSocket.<init>",
          "java/net/ServerSocket.<init>",
          "java/net/Socket.<init>",
          "java/net/URL.openConnection",
          "java/net/URL.openStream",
          "java/net/http/HttpClient.newHttpClient",
          "java/net/http/HttpClient.newBuilder");

  private ForbiddenCalls() {}

  /**
   * Returns whether a call uses real files or processes. Only the test around the nodes may do
   * that.
   */
  static boolean isOfMachine(String owner, String name) {
    return MACHINE.contains(owner, name) || owner.equals("java/nio/file/Files");
  }

  /** The methods of such a generator are simulated. */
  static boolean isGenerator(String owner, String name) {
    return GENERATORS.contains(owner, name);
  }

  static boolean isDate(String owner, String name) {
    return DATES.contains(owner, name);
  }

  static boolean opensSocket(String owner, String name) {
    return SOCKETS.contains(owner, name);
  }

  static boolean contains(String owner, String name) {
    return THREADS.contains(owner, name)
        || isDate(owner, name) // as a method reference, which has no replacement
        || owner.equals("java/util/concurrent/Executors") && name.startsWith("new")
        || isParallel(owner, name);
  }

  private static boolean isParallel(String owner, String name) {
    return name.equals("parallelStream") // of any collection
        || name.equals("parallel") && owner.startsWith("java/util/stream/")
        || name.startsWith("parallel") && owner.equals("java/util/Arrays");
  }
}
