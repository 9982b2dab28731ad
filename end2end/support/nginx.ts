// A second replica of the demo's panel below /menagerie/, behind an nginx with TLS whose location is the one in docs/install/https.md.
import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { createHash, generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, request } from '@playwright/test';

const documented = /```nginx\n([^`]+)```/.exec(readFileSync('../docs/install/https.md', 'utf8'))![1];

const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'prime256v1' });
const fingerprint = createHash('sha256').update(publicKey.export({ type: 'spki', format: 'der' })).digest('base64');
/** Makes Chromium trust this nginx. Where it only overlooks a bad certificate, it shakes hands twice for each connection and caches nothing. */
export const trusting = `--ignore-certificate-errors-spki-list=${fingerprint}`;

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

const configuration = (port: number, location: string) => `
daemon off;
pid nginx.pid;
events {}
http {
  access_log off;
  ${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((kind) => `${kind}_temp_path ${kind};`).join(' ')}
  server {
    listen 127.0.0.1:${port} ssl;
    ssl_certificate server.crt;
    ssl_certificate_key server.key;
    location / { return 404; }
    ${location}
  }
}`;

async function stop(child: ChildProcess) {
  if (child.exitCode === null && child.kill()) await once(child, 'exit');
}

/** With `/` at the end of `proxy_pass` nginx takes the sub-path away; without, it hands it on. */
export async function behindNginx(end: '' | '/') {
  const [outer, inner] = [await freePort(), await freePort()];
  const address = `https://127.0.0.1:${outer}/menagerie/`;
  const folder = mkdtempSync(join(tmpdir(), 'nginx-'));
  // Its workers are not root, and keep large answers here.
  chmodSync(folder, 0o755);
  writeFileSync(join(folder, 'server.key'), privateKey.export({ type: 'pkcs8', format: 'pem' }));
  const certificate = 'req -x509 -key server.key -subj /CN=127.0.0.1 -out server.crt';
  execFileSync('openssl', certificate.split(' '), { cwd: folder, stdio: 'ignore' });
  writeFileSync(join(folder, 'nginx.conf'), configuration(outer, documented.replace('127.0.0.1:8080', `127.0.0.1:${inner}${end}`)));

  const env = {
    MENAGERIE_LISTEN: `127.0.0.1:${inner}`,
    MENAGERIE_PUBLIC_URL: address,
    MENAGERIE_SESSION__SECURE_COOKIE: 'true',
    MENAGERIE_SESSION__TRUST_FORWARDED_FOR: 'true',
  };
  const panel = spawn(process.env.MENAGERIE_PROGRAM!, ['serve', '--config', process.env.MENAGERIE_CONFIG!], { env, stdio: 'ignore' });
  const nginx = spawn(process.env.MENAGERIE_NGINX!, ['-p', folder, '-c', 'nginx.conf', '-e', 'stderr'], { stdio: 'inherit' });
  const close = async () => {
    await stop(nginx);
    await stop(panel);
    rmSync(folder, { recursive: true });
  };

  const client = await request.newContext({ ignoreHTTPSErrors: true });
  try {
    await expect(async () => expect((await fetch(`http://127.0.0.1:${inner}/readyz`)).status).toBe(200)).toPass({ timeout: 60_000 });
    await expect(() => expect(client.get(`${address}readyz`).then((answer) => answer.status())).resolves.toBe(200)).toPass({ timeout: 15_000 });
  } catch (error) {
    await close();
    throw error;
  } finally {
    await client.dispose();
  }
  return { address, close };
}
