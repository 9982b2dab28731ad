import java.io.BufferedInputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Properties;
import java.util.Timer;
import java.util.TimerTask;
import org.apache.jute.BinaryInputArchive;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.persistence.FileHeader;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.util.SerializeUtils;

/**
 * Loads a data directory and a log directory as a server with this zoo.cfg would, and changes no file.
 * Prints "loaded ZXID ZNODES" or "refused MESSAGE" on a line of its own.
 */
public final class LoadCheck extends TimerTask {
    /** A proxy may close a connection that stays silent for a minute. */
    private static final long HEARTBEAT_MS = 10_000;

    public static void main(String[] arguments) throws IOException {
        Properties settings = new Properties();
        try (InputStream file = new FileInputStream(arguments[0])) {
            settings.load(file);
        }
        // A server turns every key that it doesn't know into such a property.
        for (String key : settings.stringPropertyNames()) {
            System.setProperty("zookeeper." + key, settings.getProperty(key).trim());
        }
        new Timer(true).schedule(new LoadCheck(), HEARTBEAT_MS, HEARTBEAT_MS);
        File data = new File(arguments[1]);
        String result;
        try {
            result = load(data, new File(arguments[2]));
        } catch (IOException error) {
            result = "refused " + findCause(data, error);
        } catch (RuntimeException | OutOfMemoryError error) {
            result = "refused " + error;
        }
        System.out.println(result);
        System.exit(0);
    }

    @Override
    public void run() {
        System.out.println();
    }

    private static String load(File data, File log) throws IOException {
        ZKDatabase database = new ZKDatabase(new FileTxnSnapLog(log, data));
        long zxid = database.loadDataBase();
        DataTree tree = database.getDataTree();
        long znodes = 0;
        Deque<String> pending = new ArrayDeque<>();
        for (String path = ""; path != null; path = pending.pollLast()) {
            DataNode node = tree.getNode(path);
            // A server looks an ACL up only when it needs it.
            tree.getACL(node);
            znodes++;
            for (String child : node.getChildren()) {
                pending.add(path + "/" + child);
            }
        }
        return "loaded " + zxid + " " + znodes;
    }

    /** A server only logs why it can't read a snapshot, and then reports that it has found none. */
    private static Throwable findCause(File data, IOException reported) {
        for (File snapshot : new File(data, "version-2").listFiles()) {
            if (snapshot.getName().startsWith("snapshot.")) {
                try (InputStream file = new BufferedInputStream(new FileInputStream(snapshot))) {
                    BinaryInputArchive archive = BinaryInputArchive.getArchive(file);
                    new FileHeader().deserialize(archive, "fileheader");
                    SerializeUtils.deserializeSnapshot(new DataTree(), archive, new HashMap<>());
                } catch (IOException cause) {
                    return cause;
                }
            }
        }
        return reported;
    }
}
