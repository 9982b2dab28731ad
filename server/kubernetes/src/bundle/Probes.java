import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/**
 * Starts ZooKeeper, and shows Kubernetes from within its process how it is. One port is open while the server answers at all, with or without a quorum;
 * another one while it follows, observes or leads. A probe is a connection and no more: a script that Kubernetes starts for each one costs a member more
 * than the rest of an idle server.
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
    /** So many probes may wait until the next look at the port: Kubernetes sends two in that time. */
    private static final int WAITING = 1024;

    public static void main(String[] arguments) throws Exception {
        Thread thread = new Thread(Probes::show, "probes");
        thread.setDaemon(true);
        thread.start();
        Class<?> server = Class.forName("org.apache.zookeeper.server.quorum.QuorumPeerMain");
        server.getMethod("main", String[].class).invoke(null, (Object) arguments);
    }

    private static void show() {
        MBeanServer beans = ManagementFactory.getPlatformMBeanServer();
        ServerSocketChannel alive = null;
        ServerSocketChannel serving = null;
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

    /** The port, open or closed as it should be, without the probes that have come to it. */
    private static ServerSocketChannel turn(ServerSocketChannel port, int number, boolean open) {
        try {
            if (port == null && open) {
                return opened(number);
            }
            if (port != null && !open) {
                port.close();
                return null;
            }
            for (SocketChannel probe = port == null ? null : port.accept(); probe != null; probe = port.accept()) {
                probe.close();
            }
        } catch (IOException failed) {
            System.err.println("port " + number + " for Kubernetes' probes: " + failed);
        }
        return port;
    }

    private static ServerSocketChannel opened(int number) throws IOException {
        ServerSocketChannel port = ServerSocketChannel.open();
        try {
            port.configureBlocking(false);
            return port.bind(new InetSocketAddress(number), WAITING);
        } catch (IOException taken) {
            port.close();
            throw taken;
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
