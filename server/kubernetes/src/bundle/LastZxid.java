import java.io.File;
import org.apache.zookeeper.server.persistence.FileSnap;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.apache.zookeeper.server.persistence.Util;

/** Prints the last zxid in a data directory and a log directory, without loading the tree or changing a file. */
public final class LastZxid {
    public static void main(String[] directories) throws Exception {
        File snapshot = new FileSnap(new File(directories[0], "version-2")).findMostRecentSnapshot();
        long inSnapshot = snapshot == null ? -1 : Util.getZxidFromName(snapshot.getName(), "snapshot");
        long inLog = new FileTxnLog(new File(directories[1], "version-2")).getLastLoggedZxid();
        System.out.println(Math.max(inSnapshot, inLog));
    }
}
