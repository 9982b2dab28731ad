// Every page in light and dark, wide and narrow: hydrated on a clean console, nothing wider than the window, nothing that axe calls serious.
import { expect, test, type Page } from '@playwright/test';
import { serious } from '../support/accessible.ts';
import { hydrated } from '../support/story.ts';

const pages = {
  fleet: '/',
  ensemble: '/ensembles/alpha/orders/zk-orders',
  broken: '/ensembles/beta/inventory/zk-inventory',
  znodes: '/ensembles/alpha/orders/zk-orders/znodes?path=/brokers/ids',
  'znode held': '/ensembles/alpha/orders/zk-orders/znodes?path=/brokers/ids/1',
  'znode edited': '/ensembles/alpha/orders/zk-orders/znodes/write?path=/cluster/id',
  'znode created': '/ensembles/alpha/orders/zk-orders/znodes/create?path=/config',
  'znode deleted': '/ensembles/alpha/orders/zk-orders/znodes/delete?path=/brokers',
  'znode cleared': '/ensembles/alpha/search/zk-search/znodes/clear?path=/collections/catalog/terms',
  'znode quota': '/ensembles/alpha/orders/zk-orders/znodes/quota?path=/brokers',
  'znodes imported': '/ensembles/alpha/orders/zk-orders/znodes/import',
  'znodes found': '/ensembles/alpha/orders/zk-orders/znodes/find?text=partition',
  'znodes compared': '/ensembles/alpha/orders/zk-orders/znodes/compare?path=/brokers/topics/returns&other=/brokers/topics/orders.placed',
  'znode usage': '/ensembles/alpha/orders/zk-orders/znodes/usage?path=/brokers/topics',
  backups: '/ensembles/alpha/orders/zk-orders/backups',
  clients: '/ensembles/alpha/orders/zk-orders/clients',
  writes: '/ensembles/alpha/orders/zk-orders/clients/writes',
  logs: '/ensembles/alpha/orders/zk-orders/logs?level=warn',
  timeline: `/ensembles/alpha/orders/zk-orders/timeline?at=${new Date().toISOString()}`,
  manifest: '/ensembles/beta/ledger/zk-ledger/manifest',
  objects: '/objects',
  problems: '/problems',
  'ensemble alerts': '/ensembles/beta/inventory/zk-inventory/alerts',
  alerts: '/alerts?rule=at_risk',
  'alert rules': '/alerts/rules?scope=alpha/orders/zk-orders&rule=latency',
  receivers: '/alerts/receivers',
  'what if': '/what-if?pods=zk-orders-0,zk-orders-1,zk-payments-2,zk-gone-0',
  'status links': '/ensembles/alpha/orders/zk-orders/status-links',
  views: '/views?cluster=beta',
  why: '/access/why?verb=scale&on=alpha',
  search: '/search?q=zk',
  help: '/help/runbooks/no-quorum',
  packages: '/packages',
  publish: '/packages/beta/publish',
  operator: '/packages/beta/operator',
  restart: '/ensembles/beta/payments/zk-payments/restart',
  scale: '/ensembles/beta/payments/zk-payments/scale',
  'scale down': '/ensembles/beta/shop/zk-shop/scale?to=1',
  observers: '/ensembles/alpha/events/zk-events/scale',
  'observers reviewed': '/ensembles/alpha/events/zk-events/scale?to=3&observers=2',
  'restart with a fault': '/ensembles/beta/inventory/zk-inventory/restart',
  delete: '/ensembles/beta/payments/zk-payments/delete?volumes=delete',
  stop: '/ensembles/beta/payments/zk-payments/stop',
  start: '/ensembles/beta/payments/zk-payments/start',
  upgrade: '/ensembles/alpha/events/zk-events/upgrade',
  'upgrade plan': '/ensembles/alpha/events/zk-events/upgrade?version=3.8.6',
  'ensemble settings': '/ensembles/alpha/events/zk-events/settings',
  'unmanaged settings': '/ensembles/alpha/orders/zk-orders/settings',
  configure: '/ensembles/alpha/events/zk-events/configure',
  configured: '/ensembles/alpha/events/zk-events/configure?syncLimit=7&maxClientCnxns=&review=yes',
  'pod template': '/ensembles/alpha/events/zk-events/pod-template',
  'pod template reviewed': '/ensembles/alpha/events/zk-events/pod-template?labels=team%3Devents&review=yes',
  'expand volumes': '/ensembles/alpha/events/zk-events/expand-volumes?storage=20GB&review=yes',
  'expand volumes reviewed': '/ensembles/alpha/events/zk-events/expand-volumes?storage=1Ti&review=yes',
  security: '/ensembles/alpha/events/zk-events/security?addUsers=Solr&review=yes',
  'security reviewed': '/ensembles/alpha/events/zk-events/security?tls=menagerie&memberSasl=yes&addUsers=solr&review=yes',
  create: '/create',
  'create tenant': '/create/tenant',
  sharing: '/ensembles/beta/shop/zk-shop/sharing',
  move: '/ensembles/alpha/orders/zk-orders/move',
  addresses: '/addresses',
  operations: '/operations',
  audit: '/audit',
  people: '/access?open=new',
  tokens: '/access/tokens',
  company: '/access/company',
  credentials: '/access/credentials',
  'own roles': '/access/roles',
  settings: '/settings',
  clusters: '/clusters',
  teams: '/teams',
  'team home': '/teams/home?scope=alpha/orders',
  onboarding: '/teams/new',
  policies: '/policies',
  policy: '/policies/show?scope=alpha/orders',
  'policy editor': '/policies/edit?scope=alpha/orders',
  sessions: '/access/sessions',
  'sign in': '/login',
  replace: '/ensembles/beta/inventory/zk-inventory/replace?member=3',
  'package update': '/ensembles/beta/ledger/zk-ledger/package',
  'package removal': '/packages/beta/zookeeper-1.3.1-0.1.0/remove',
  'operator removal': '/packages/beta/operators/middleware-operator/zk-operator/remove',
  'ensemble operations': '/ensembles/beta/shop/zk-shop/operations',
  'ensemble audit': '/ensembles/beta/shop/zk-shop/audit',
  bulk: '/bulk?e=alpha/orders/zk-orders&e=beta/shop/zk-shop',
  changes: '/changes',
  'ensemble changes': '/ensembles/alpha/orders/zk-orders/changes',
  requests: '/requests',
  request: '/requests/FIRST',
  operation: '/operations/FIRST',
};

/** Replaces a final `FIRST` in an address by the ID of the first row in that list. */
async function resolveAddress(page: Page, address: string): Promise<string> {
  if (!address.endsWith('/FIRST')) return address;
  const list = address.slice(0, -'/FIRST'.length);
  await page.goto(list);
  await hydrated(page);
  return page.locator(`main a[href^="${list}/"]`).first().evaluate((link: HTMLAnchorElement) => link.href);
}

// A page is opened once in each language, and looked at in both ways then: between them, every width and scheme is hydrated and laid out anew.
// Axe, which takes longest, reads the first way of each. SHOTS=yes adds the other two ways and keeps pictures of all. In Chinese `make test` opens the first four.
const looks = {
  'en-US': [{ colorScheme: 'light', width: 1440 }, { colorScheme: 'dark', width: 390 }],
  'zh-CN': [{ colorScheme: 'dark', width: 390 }, { colorScheme: 'light', width: 1440 }],
} as const;
const otherWays = process.env.SHOTS ? ([{ colorScheme: 'dark', width: 1440 }, { colorScheme: 'light', width: 390 }] as const) : [];

for (const [locale, ways] of Object.entries(looks))
  test.describe(locale, () => {
    let page: Page;
    const complaints: string[] = [];
    // One for all addresses: a new one would begin a process of its own, which compiles the wasm anew.
    test.beforeAll(async ({ browser, baseURL }) => {
      const { colorScheme, width } = ways[0];
      // Colours on their way from one scheme to the other have no contrast that counts.
      const reducedMotion = 'reduce';
      page = await browser.newPage({ baseURL, colorScheme, locale, reducedMotion, viewport: { width, height: 900 }, storageState: 'test-results/signed-in.json' });
      page.on('console', (m) => m.type() === 'error' && complaints.push(m.text()));
      page.on('pageerror', (e) => complaints.push(e.message));
    });
    test.afterAll(() => page.close());

    for (const [index, [name, address]] of Object.entries(pages).entries())
      test(name, { tag: locale === 'zh-CN' && index >= 4 ? '@long' : [] }, async () => {
        complaints.length = 0;
        await page.goto(await resolveAddress(page, address));
        await hydrated(page);
        expect(await page.getByRole('main').innerText(), 'a printed backtick, or a space after a full-width mark').not.toMatch(/`|[。，：；] \S/);
        for (const way of [...ways, ...otherWays]) {
          const { colorScheme, width } = way;
          await page.emulateMedia({ colorScheme });
          await page.setViewportSize({ width, height: 900 });
          expect(await page.evaluate(() => document.documentElement.scrollWidth), `${width} wide`).toBeLessThanOrEqual(width);
          if (way === ways[0]) expect(await serious(page)).toEqual([]);
          if (process.env.SHOTS) await page.screenshot({ path: `test-results/shots/${name}-${width}-${colorScheme}-${locale}.png`, fullPage: true });
        }
        expect(complaints).toEqual([]);
      });
  });
