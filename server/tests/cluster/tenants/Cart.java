import java.util.*;
import org.apache.curator.framework.*;
import org.apache.curator.framework.api.ACLProvider;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.*;
import org.apache.zookeeper.data.ACL;

/** A Curator client that protects its znodes. Takes a connect string, and reports the result of each command that it reads. */
public class Cart {
    public static void main(String[] args) throws Exception {
        try (var own = connect(args[0]); var outside = connect(args[0].substring(0, args[0].indexOf('/')))) {
            var input = new Scanner(System.in);
            while (input.hasNextLine()) {
                var words = input.nextLine().split(" ");
                System.out.println("report: " + switch (words[0]) {
                    case "put" -> put(own, words[1], words[2]);
                    case "get" -> new String(own.getData().forPath(words[1]));
                    case "fill" -> fill(own);
                    default -> visit(outside, words[1]);
                });
            }
        }
    }

    static CuratorFramework connect(String address) throws Exception {
        var creatorOnly = new ACLProvider() {
            public List<ACL> getDefaultAcl() { return ZooDefs.Ids.CREATOR_ALL_ACL; }
            public List<ACL> getAclForPath(String path) { return getDefaultAcl(); }
        };
        var client = CuratorFrameworkFactory.builder().connectString(address).aclProvider(creatorOnly).retryPolicy(new RetryNTimes(60, 1000)).build();
        client.start();
        client.blockUntilConnected();
        return client;
    }

    static String put(CuratorFramework client, String path, String text) throws Exception {
        var lock = new InterProcessMutex(client, "/lock");
        lock.acquire();
        client.create().orSetData().creatingParentsIfNeeded().forPath(path, text.getBytes());
        lock.release();
        return "done";
    }

    static String fill(CuratorFramework client) throws Exception {
        for (int created = 0; created < 1000; created++) {
            try {
                client.create().forPath("/filler-" + created);
            } catch (KeeperException error) {
                return error.code().toString();
            }
        }
        return "unlimited";
    }

    interface Attempt { void run() throws Exception; }

    /** Returns what ZooKeeper permits on a path outside the chroot. */
    static String visit(CuratorFramework client, String path) throws Exception {
        Map<String, Attempt> attempts = new TreeMap<>(Map.of(
            "read", () -> client.getData().forPath(path),
            "list", () -> client.getChildren().forPath(path),
            "write", () -> client.setData().forPath(path, new byte[0]),
            "create", () -> client.create().forPath(path + "/visitor"),
            "delete", () -> client.delete().forPath(path),
            "acl", () -> client.setACL().withACL(ZooDefs.Ids.OPEN_ACL_UNSAFE).forPath(path)));
        var permitted = new ArrayList<String>();
        for (var attempt : attempts.entrySet()) {
            try {
                attempt.getValue().run();
                permitted.add(attempt.getKey());
            } catch (KeeperException.NoAuthException refused) {
            }
        }
        return permitted.toString();
    }
}
