import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.queue.SimpleDistributedQueue;
import org.apache.curator.retry.RetryForever;

/** Uses one of Curator's recipes forever. Arguments: the address, `lock`, `queue` or `cache`, and whether to make the usual mistake. */
public class Recipes {
  private static final int PRODUCTS = 500;

  public static void main(String[] arguments) throws Exception {
    CuratorFramework client = connect(arguments[0]);
    boolean misbehaves = Boolean.parseBoolean(arguments[2]);
    switch (arguments[1]) {
      case "lock" -> lock(client, misbehaves);
      case "queue" -> queue(client, misbehaves);
      case "cache" -> cache(client, arguments[0], misbehaves);
      default -> throw new IllegalArgumentException(arguments[1]);
    }
  }

  private static CuratorFramework connect(String address) throws InterruptedException {
    CuratorFramework client = CuratorFrameworkFactory.newClient(address, new RetryForever(1_000));
    client.start();
    client.blockUntilConnected();
    return client;
  }

  /** The mistake is to take the lock for each item, not for each batch. */
  private static void lock(CuratorFramework client, boolean misbehaves) throws Exception {
    InterProcessMutex mutex = new InterProcessMutex(client, "/locks/invoices");
    while (true) {
      mutex.acquire();
      mutex.release();
      Thread.sleep(misbehaves ? 10 : 2_000);
    }
  }

  /** The mistake is to send whole documents through the queue, which nothing takes out. */
  private static void queue(CuratorFramework client, boolean misbehaves) throws Exception {
    SimpleDistributedQueue queue = new SimpleDistributedQueue(client, "/queues/mail");
    while (true) {
      queue.offer(new byte[misbehaves ? 30_000 : 100]);
      if (!misbehaves) {
        queue.take();
      }
      Thread.sleep(misbehaves ? 250 : 2_000);
    }
  }

  /** The mistake is to open a client and a cache for each request, and to close neither. */
  private static void cache(CuratorFramework client, String address, boolean misbehaves) throws Exception {
    for (int product = 0; product < PRODUCTS; product++) {
      client.create().orSetData().creatingParentsIfNeeded().forPath("/catalog/product-" + product, new byte[50]);
    }
    CuratorCache.build(client, "/catalog").start();
    for (int request = 0; misbehaves && request < 20; request++) {
      CuratorCache.build(connect(address), "/catalog").start();
      Thread.sleep(1_000);
    }
    Thread.currentThread().join();
  }
}
