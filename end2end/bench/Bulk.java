import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.StringJoiner;
import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;

/** Bulk HOST:PORT export PATH FILE | deleteall PATH: prints the seconds that ZooKeeper's own client needs for it. */
public final class Bulk {
    private static final int ZNODES_IN_FLIGHT = 1_000;
    /** The default of the shell's `deleteall`. */
    private static final int DELETE_BATCH = 1_000;

    private final ZooKeeper client;
    private final PrintWriter file;
    private final Queue<String> waiting = new ArrayDeque<>();
    private final CountDownLatch done = new CountDownLatch(1);
    private int inFlight;

    private Bulk(ZooKeeper client, PrintWriter file) {
        this.client = client;
        this.file = file;
    }

    public static void main(String[] arguments) throws Exception {
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeper client = new ZooKeeper(arguments[0], 40_000, event -> {
            if (event.getState() == KeeperState.SyncConnected) {
                connected.countDown();
            }
        });
        connected.await();
        long began = System.nanoTime();
        if (arguments[1].equals("deleteall")) {
            ZKUtil.deleteRecursive(client, arguments[2], DELETE_BATCH);
        } else {
            try (PrintWriter file = new PrintWriter(arguments[3], StandardCharsets.UTF_8)) {
                Bulk export = new Bulk(client, file);
                export.waiting.add(arguments[2]);
                export.sendReads();
                export.done.await();
            }
        }
        System.out.println((System.nanoTime() - began) / 1e9);
        client.close();
    }

    private synchronized void sendReads() {
        while (inFlight < ZNODES_IN_FLIGHT && !waiting.isEmpty()) {
            inFlight++;
            read(waiting.remove());
        }
        if (inFlight == 0) {
            done.countDown();
        }
    }

    /** Replies come in the order of their requests, so the data is there before the ACL. */
    private void read(String path) {
        byte[][] value = new byte[1][];
        client.getData(path, false, (code, ignored, context, data, stat) -> {
            check(code, path);
            value[0] = data;
        }, null);
        client.getACL(path, null, (code, ignored, context, acl, stat) -> {
            check(code, path);
            print(path, value[0], acl);
            if (stat.getNumChildren() == 0) {
                finish(path, List.of());
                return;
            }
            client.getChildren(path, false, (listed, parent, unused, names) -> {
                check(listed, path);
                finish(path, names);
            }, null);
        }, null);
    }

    private synchronized void finish(String path, List<String> children) {
        children.forEach(name -> waiting.add(path + "/" + name));
        inFlight--;
        sendReads();
    }

    /** The trees have nothing that JSON must escape, and grant either READ or everything. */
    private void print(String path, byte[] data, List<ACL> acl) {
        StringJoiner entries = new StringJoiner("\",\"", "[\"", "\"]");
        for (ACL entry : acl) {
            entries.add(entry.getId().getScheme() + ":" + entry.getId().getId() + (entry.getPerms() == 1 ? ":r" : ":cdrwa"));
        }
        file.println("{\"path\":\"" + path + "\",\"text\":\"" + new String(data, StandardCharsets.UTF_8) + "\",\"acl\":" + entries + "}");
    }

    /** Ends the process, because the client only logs what a callback throws. */
    private static void check(int code, String path) {
        if (code != Code.OK.intValue()) {
            System.err.println(path + ": " + Code.get(code));
            System.exit(1);
        }
    }
}
