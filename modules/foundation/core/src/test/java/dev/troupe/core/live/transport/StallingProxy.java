package dev.troupe.core.live.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Forwards a loopback port. After a cut, its connections stay open and deliver nothing. */
final class StallingProxy implements AutoCloseable {

  private static final InetAddress HOST = InetAddress.getLoopbackAddress();

  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private ServerSocket listener = new ServerSocket(0, 50, HOST);

  StallingProxy() throws IOException {}

  int port() {
    return listener.getLocalPort();
  }

  void forwardTo(int target) throws IOException {
    ServerSocket current = listener.isClosed() ? new ServerSocket(port(), 50, HOST) : listener;
    listener = current;
    Thread.startVirtualThread(
        () -> {
          try {
            while (true) {
              Socket client = current.accept();
              Socket server = new Socket(HOST, target);
              sockets.addAll(List.of(client, server));
              Thread.startVirtualThread(() -> copy(client, server, current));
              Thread.startVirtualThread(() -> copy(server, client, current));
            }
          } catch (IOException e) {
            // The proxy was cut or closed.
          }
        });
  }

  private static void copy(Socket from, Socket to, ServerSocket origin) {
    byte[] buffer = new byte[8192];
    try {
      for (int n; (n = from.getInputStream().read(buffer)) > 0 && !origin.isClosed(); ) {
        to.getOutputStream().write(buffer, 0, n);
      }
    } catch (IOException e) {
      // One end has reset the connection.
    }
  }

  void cut() throws IOException {
    listener.close();
  }

  @Override
  public void close() throws IOException {
    cut();
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
