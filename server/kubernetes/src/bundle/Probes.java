import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.LockSupport;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/**
 * Starts ZooKeeper, and answers Kubernetes' probes from within its process. One port is open while the server responds at all, with or
 * without a quorum, and another while it follows, observes or leads. An open port answers every request with HTTP 200, so TCP and HTTP
 * probes both work. A script that Kubernetes starts for each probe would cost more than the rest of an idle server.
 */
public final class Probes {
    private static final int ALIVE_PORT = 8081;
    private static final int SERVING_PORT = 8082;
    private static final int CLIENT_PORT = 2181;
    private static final int PATIENCE_MS = 3000;
    /** How often a server that serves is looked at; any other one is asked each second. */
    private static final int LOOK_MS = 2000;
    /** How long its answer is believed while nothing looks different: an answer costs it far more than a look. */
    private static final long BELIEVED_NS = 30_000_000_000L;
    /** Per port. A further connection ends the oldest. */
    private static final int MAX_CONNECTIONS = 64;
    private static final int MAX_REQUEST_BYTES = 8192;
    private static final long RETRY_DELAY_NS = 50_000_000L;
    private static final String RESPONSE = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";

    public static void main(String[] arguments) throws Exception {
        start("probes", Probes::show);
        Class<?> server = Class.forName("org.apache.zookeeper.server.quorum.QuorumPeerMain");
        server.getMethod("main", String[].class).invoke(null, (Object) arguments);
    }

    private static Thread start(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private static void show() {
        MBeanServer beans = ManagementFactory.getPlatformMBeanServer();
        Thread alive = null;
        Thread serving = null;
        ObjectName tree = null;
        String said = "";
        long asked = 0;
        while (true) {
            if (tree == null || !beans.isRegistered(tree) || System.nanoTime() - asked > BELIEVED_NS) {
                said = ask("srvr");
                asked = System.nanoTime();
                tree = said.contains("\nMode: ") ? tree(beans) : null;
            }
            // A word that somebody took off the whitelist is answered, too: the server runs.
            alive = turn(alive, ALIVE_PORT, !said.isEmpty());
            serving = turn(serving, SERVING_PORT, said.contains("\nMode: "));
            try {
                Thread.sleep(serving == null ? 1000 : LOOK_MS);
            } catch (InterruptedException nobodyDoes) {
                return;
            }
        }
    }

    /** What the server registers when it begins to serve, and takes away when it ends or has another role. */
    private static ObjectName tree(MBeanServer beans) {
        try {
            for (ObjectName name : beans.queryNames(new ObjectName("org.apache.ZooKeeperService:*"), null)) {
                if (name.getKeyPropertyList().containsValue("InMemoryDataTree")) {
                    return name;
                }
            }
        } catch (JMException unreadable) {
            // Then the server is asked each time.
        }
        return null;
    }

    /** Opens or closes the port as it should be. Returns the thread that answers on it, which ends if the port fails. */
    private static Thread turn(Thread port, int number, boolean open) {
        if (open) {
            return port != null && port.isAlive() ? port : start("probes-" + number, () -> listen(number));
        }
        if (port != null) {
            port.interrupt();
        }
        return null;
    }

    /** Answers probes until the thread is interrupted. It never waits for one connection, so a silent one can't delay a probe. */
    private static void listen(int number) {
        Deque<SocketChannel> recent = new ArrayDeque<>();
        try (ServerSocketChannel port = ServerSocketChannel.open(); Selector selector = Selector.open()) {
            port.bind(new InetSocketAddress(number)).configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
            while (!Thread.currentThread().isInterrupted()) {
                selector.select();
                for (SelectionKey key : selector.selectedKeys()) {
                    if (key.channel() != port) {
                        answer((SocketChannel) key.channel());
                    }
                }
                selector.selectedKeys().clear();
                SocketChannel probe = accept(port);
                if (probe != null) {
                    recent.add(probe);
                    probe.configureBlocking(false).register(selector, SelectionKey.OP_READ);
                }
                if (recent.size() > MAX_CONNECTIONS) {
                    close(recent.remove());
                }
            }
        } catch (IOException failed) {
            System.err.println("port " + number + " for Kubernetes' probes: " + failed);
        } finally {
            recent.forEach(Probes::close);
        }
    }

    /** Returns null if no connection waits, or if the process has no file left for it. */
    private static SocketChannel accept(ServerSocketChannel port) {
        try {
            return port.accept();
        } catch (IOException failed) {
            LockSupport.parkNanos(RETRY_DELAY_NS);
            return null;
        }
    }

    private static void answer(SocketChannel probe) {
        try {
            if (probe.read(ByteBuffer.allocate(MAX_REQUEST_BYTES)) > 0) {
                probe.write(StandardCharsets.US_ASCII.encode(RESPONSE));
            }
        } catch (IOException reset) {
            // A TCP probe ends like this.
        }
        close(probe);
    }

    private static void close(SocketChannel probe) {
        try {
            probe.close();
        } catch (IOException failed) {
            System.err.println("could not close a probe's connection: " + failed);
        }
    }

    /** What the server answers to a four letter word; nothing where it does not. */
    private static String ask(String word) {
        try (Socket server = new Socket()) {
            server.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), CLIENT_PORT), PATIENCE_MS);
            server.setSoTimeout(PATIENCE_MS);
            server.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
            InputStream answer = server.getInputStream();
            ByteArrayOutputStream said = new ByteArrayOutputStream();
            byte[] part = new byte[1024];
            for (int length = answer.read(part); length > 0; length = answer.read(part)) {
                said.write(part, 0, length);
            }
            return said.toString("US-ASCII");
        } catch (IOException silent) {
            return "";
        }
    }
}
