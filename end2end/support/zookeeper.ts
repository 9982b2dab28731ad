// A ZooKeeper client that shares no code with Menagerie.
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import zookeeper, { type ACL, type Client } from 'node-zookeeper-client';

function call<T>(send: (done: (error: unknown, value?: T) => void) => void): Promise<T> {
  return new Promise((resolve, reject) => send((error, value) => (error ? reject(error) : resolve(value as T))));
}

export class ZooKeeper {
  private constructor(private readonly client: Client) {}

  /** Connects to a Service on one of the demo's nodes. */
  static async connect(namespace: string, service: string, node: string = process.env.MENAGERIE_NODE_ALPHA!): Promise<ZooKeeper> {
    const get = ['get', 'service', '-n', namespace, service, '-o', 'jsonpath={.spec.clusterIP}:2181'];
    const address = execFileSync(process.env.MENAGERIE_NODE_SH!, ['kubectl', node, ...get], { encoding: 'utf8' });
    const client = zookeeper.createClient(address);
    client.connect();
    await once(client, 'connected');
    return new ZooKeeper(client);
  }

  close(): void {
    this.client.close();
  }

  async create(path: string, data = ''): Promise<void> {
    await call((done) => this.client.create(path, Buffer.from(data), done));
  }

  async write(path: string, data: string): Promise<void> {
    await call((done) => this.client.setData(path, Buffer.from(data), done));
  }

  /** Deletes a znode with its descendants. */
  async delete(path: string): Promise<void> {
    await this.sync();
    for (const child of await call<string[]>((done) => this.client.getChildren(path, done))) await this.delete(`${path}/${child}`);
    await call((done) => this.client.remove(path, done));
  }

  /** Returns `undefined` if the znode doesn't exist, and `null` for null data. */
  async read(path: string): Promise<string | null | undefined> {
    await this.sync();
    try {
      return (await call<Buffer | undefined>((done) => this.client.getData(path, done)))?.toString() ?? null;
    } catch (error) {
      if ((error as { code?: number }).code === zookeeper.Exception.NO_NODE) return undefined;
      throw error;
    }
  }

  /** Replaces the ACL by one entry for everyone. */
  async setPermissions(path: string, bits: number): Promise<void> {
    await call((done) => this.client.setACL(path, [new zookeeper.ACL(bits, new zookeeper.Id('world', 'anyone'))], done));
  }

  /** Returns the permission bits of each ACL entry. */
  async permissions(path: string): Promise<number[]> {
    await this.sync();
    const acl = await call<ACL[]>((done) => this.client.getACL(path, done));
    // The published types misname this field.
    return acl.map((entry) => (entry as ACL & { permission: number }).permission);
  }

  /** The library lacks `sync`. A transaction also passes through the leader, so the next read sees every earlier write. */
  private async sync(): Promise<void> {
    await call((done) => this.client.transaction().check('/').commit(done));
  }
}
