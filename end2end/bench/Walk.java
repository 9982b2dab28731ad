import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;

/** Walk HOST:PORT PATH COUNT: the seconds in which ZooKeeper's own client reads every znode at and below a path with its data, many at a time. */
public final class Walk {
    private static final int UNDER_WAY = 1_000;

    private final ZooKeeper client;
    private final Queue<String> waiting = new ArrayDeque<>();
    private final CountDownLatch done = new CountDownLatch(1);
    private int underWay;
    private int znodes;

    private Walk(ZooKeeper client) {
        this.client = client;
    }

    public static void main(String[] arguments) throws Exception {
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeper client = new ZooKeeper(arguments[0], 30_000, event -> {
            if (event.getState() == KeeperState.SyncConnected) {
                connected.countDown();
            }
        });
        connected.await();
        Walk walk = new Walk(client);
        long began = System.nanoTime();
        walk.waiting.add(arguments[1]);
        walk.goOn();
        walk.done.await();
        double seconds = (System.nanoTime() - began) / 1e9;
        if (walk.znodes != Integer.parseInt(arguments[2])) {
            throw new IllegalStateException("the walk did not meet every znode");
        }
        System.out.println(seconds);
        client.close();
    }

    private synchronized void goOn() {
        while (underWay < UNDER_WAY && !waiting.isEmpty()) {
            underWay++;
            client.getData(waiting.remove(), false, (code, path, context, data, stat) -> read(code, path, stat.getNumChildren()), null);
        }
        if (underWay == 0) {
            done.countDown();
        }
    }

    private synchronized void read(int code, String path, int children) {
        if (code != Code.OK.intValue()) {
            throw new IllegalStateException(path + ": " + Code.get(code));
        }
        znodes++;
        if (children > 0) {
            client.getChildren(path, false, (listed, parent, context, names) -> list(parent, names), null);
            return;
        }
        underWay--;
        goOn();
    }

    private synchronized void list(String parent, java.util.List<String> names) {
        names.forEach(name -> waiting.add(parent + "/" + name));
        underWay--;
        goOn();
    }
}
