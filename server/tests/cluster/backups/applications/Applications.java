import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.apache.bookkeeper.bookie.LedgerStorage;
import org.apache.bookkeeper.client.BKException;
import org.apache.bookkeeper.client.BookKeeper;
import org.apache.bookkeeper.client.BookKeeper.DigestType;
import org.apache.bookkeeper.client.BookKeeperAdmin;
import org.apache.bookkeeper.client.LedgerEntry;
import org.apache.bookkeeper.client.LedgerHandle;
import org.apache.bookkeeper.conf.ClientConfiguration;
import org.apache.bookkeeper.conf.ServerConfiguration;
import org.apache.bookkeeper.server.EmbeddedServer;
import org.apache.bookkeeper.server.conf.BookieConfiguration;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.queue.SimpleDistributedQueue;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryForever;

/** Applications ADDRESS FOLDER: runs Curator and a bookie in three parts. After each it prints a report, and waits for a line. */
public class Applications {
    private static final BufferedReader INPUT = new BufferedReader(new InputStreamReader(System.in, UTF_8));

    public static void main(String[] arguments) throws Exception {
        CuratorFramework holder = connect(arguments[0]);
        CountDownLatch lost = new CountDownLatch(1);
        holder.getConnectionStateListenable().addListener((client, state) -> {
            if (state == ConnectionState.LOST) lost.countDown();
        });
        new InterProcessMutex(holder, "/curator/lock").acquire();
        SimpleDistributedQueue queue = new SimpleDistributedQueue(holder, "/curator/queue");
        for (String item : List.of("first", "second")) queue.offer(item.getBytes(UTF_8));
        ServerConfiguration bookieSettings = bookieSettings(arguments[0], arguments[1]);
        BookKeeperAdmin.initNewCluster(bookieSettings);
        EmbeddedServer bookie = startBookie(bookieSettings);
        ClientConfiguration settings = new ClientConfiguration().setMetadataServiceUri(bookieSettings.getMetadataServiceUri());
        long kept = writeLedger(settings, "kept");
        report("locked=" + !canLock(arguments[0], 1));

        queue.take();
        queue.offer("undone".getBytes(UTF_8));
        long undone = writeLedger(settings, "undone");
        bookie.getLifecycleComponentStack().close();
        report("stopped");

        boolean isFree = canLock(arguments[0], 20);
        boolean wasTold = lost.await(90, SECONDS);
        queue.offer("third".getBytes(UTF_8));
        List<String> items = new ArrayList<>();
        for (byte[] item; (item = queue.poll()) != null; ) items.add(new String(item, UTF_8));
        // As the plan says. Otherwise the next ledger, which gets the same ID, returns the entries of the undone one.
        LedgerStorage storage = startBookie(bookieSettings.setGcWaitTime(2_000)).getBookieService().getServer().getBookie().getLedgerStorage();
        for (int i = 0; i < 120 && storage.ledgerExists(undone); i++) SECONDS.sleep(1);
        List<String> ledgers = new ArrayList<>(List.of(readLedger(settings, kept), readLedger(settings, undone)));
        long next = writeLedger(settings, "next");
        ledgers.add(readLedger(settings, next));
        report("free=" + isFree + " told=" + wasTold + " queue=" + items + " ledgers=" + ledgers + " reused=" + (next == undone));
        System.exit(0);
    }

    private static void report(String text) throws Exception {
        System.out.println("report: " + text);
        if (INPUT.readLine() == null) System.exit(0);
    }

    private static CuratorFramework connect(String address) {
        CuratorFramework client = CuratorFrameworkFactory.builder()
                .connectString(address).ensembleTracker(false).sessionTimeoutMs(40_000).retryPolicy(new RetryForever(500)).build();
        client.start();
        return client;
    }

    private static boolean canLock(String address, int seconds) throws Exception {
        try (CuratorFramework client = connect(address)) {
            client.blockUntilConnected();
            return new InterProcessMutex(client, "/curator/lock").acquire(seconds, SECONDS);
        }
    }

    private static ServerConfiguration bookieSettings(String address, String folder) throws Exception {
        ServerConfiguration settings = new ServerConfiguration();
        settings.setMetadataServiceUri("zk+hierarchical://" + address + "/ledgers").setZkTimeout(40_000);
        settings.setJournalDirName(folder + "/journal").setLedgerDirNames(new String[] {folder + "/ledgers"});
        // Otherwise it would derive one from each address of the interface, and reject the IPv6 one.
        settings.setBookieId("bookie");
        settings.setDiskUsageThreshold(0.9999f).setDiskUsageWarnThreshold(0.999f);
        try (ServerSocket free = new ServerSocket(0)) {
            return settings.setAllowLoopback(true).setListeningInterface("lo").setAdvertisedAddress("127.0.0.1").setBookiePort(free.getLocalPort());
        }
    }

    private static EmbeddedServer startBookie(ServerConfiguration settings) throws Exception {
        EmbeddedServer bookie = EmbeddedServer.builder(new BookieConfiguration(settings)).build();
        bookie.getLifecycleComponentStack().start();
        return bookie;
    }

    private static long writeLedger(ClientConfiguration settings, String text) throws Exception {
        try (BookKeeper client = new BookKeeper(settings); LedgerHandle ledger = client.createLedger(1, 1, DigestType.CRC32, new byte[0])) {
            for (int i = 0; i < 2; i++) ledger.addEntry((text + i).getBytes(UTF_8));
            return ledger.getId();
        }
    }

    private static String readLedger(ClientConfiguration settings, long id) throws Exception {
        try (BookKeeper client = new BookKeeper(settings); LedgerHandle ledger = client.openLedger(id, DigestType.CRC32, new byte[0])) {
            List<String> texts = new ArrayList<>();
            for (LedgerEntry entry : Collections.list(ledger.readEntries(0, ledger.getLastAddConfirmed()))) {
                texts.add(new String(entry.getEntry(), UTF_8));
            }
            return String.join("+", texts);
        } catch (BKException.BKNoSuchLedgerExistsOnMetadataServerException absent) {
            return "absent";
        }
    }
}
