// Ordinary tasks of somebody on call, each with the number of clicks that it takes. A task that takes more fails here.
import { readFileSync } from 'node:fs';
import { kubectl } from '../support/node.ts';
import { expect, more, test, type Page } from '../support/story.ts';

const orders = '/ensembles/alpha/orders/zk-orders';

/** A path or a word, into the field above the znodes. */
async function typed(page: Page, text: string) {
  await page.locator('.find input[name=path]').fill(text);
  await page.keyboard.press('Enter');
}

/** Counts what is clicked; typing and reading are free. */
function counted(page: Page) {
  let clicks = 0;
  return {
    async link(name: string | RegExp, exact = false) {
      clicks += 1;
      await page.getByRole('main').getByRole('link', { name, exact }).first().click();
    },
    async button(name: string | RegExp) {
      clicks += 1;
      await page.getByRole('main').getByRole('button', { name }).first().click();
    },
    /** Clicks what is a link without scripts, and may be a button with them. */
    async control(name: string) {
      clicks += 1;
      await page.getByRole('link', { name, exact: true }).or(page.getByRole('button', { name, exact: true })).first().click();
    },
    async znode(name: string) {
      clicks += 1;
      await page.getByRole('main').getByText(name, { exact: true }).filter({ visible: true }).first().click();
    },
    async on(selector: string) {
      clicks += 1;
      await page.locator(selector).first().click();
    },
    async menu() {
      clicks += 1;
      await more(page);
    },
    clicks: () => clicks,
  };
}

for (const width of [1440, 390])
  test.describe(`${width} wide`, () => {
    test.use({ viewport: { width, height: 900 } });
    // Both widths and both ways are looked at, and no task twice.
    test.skip(({ javaScriptEnabled }) => (width === 390) === (javaScriptEnabled !== false), 'the other width is walked in this way');

    test('which ensemble needs me, why, and what helps: none to see, one for the remedy', async ({ page }) => {
      const task = counted(page);
      await page.goto('/');
      await expect(page.locator('table.fleet tbody tr:has(a.go)').first()).toContainText('inventory/zk-inventory');
      await task.link(/inventory\/zk-inventory/);
      await expect(page.getByRole('main')).toContainText('Next:');
      expect(task.clicks()).toBe(1);
    });

    test('the fix for a full volume, up to its last button: two', async ({ page }) => {
      const task = counted(page);
      await page.goto('/');
      await task.link(/inventory\/zk-inventory/);
      await task.on('.verdict a:text-is("Replace member 3")');
      await expect(page.getByRole('button', { name: 'Replace member 3' })).toBeVisible();
      expect(task.clicks()).toBe(2);
    });

    test.describe('with an old release that Menagerie does not manage', () => {
      test.beforeAll(() => {
        const manifest = readFileSync(`${test.info().project.testDir}/../demo/zk-search.yaml`, 'utf8');
        kubectl('alpha', ['apply', '-f', '-'], manifest.replaceAll(': search', ': aged').replaceAll('3.9.7', '3.7.2'));
      });
      test.afterAll(() => kubectl('alpha', ['delete', 'namespace', 'aged', '--ignore-not-found']));
      // The patch is only offered once every member serves.
      test.beforeEach(({ page }) =>
        expect(async () => {
          await page.goto('/ensembles/alpha/aged/zk-search/upgrade');
          await expect(page.getByRole('main')).toContainText('Change the image', { timeout: 1_000 });
        }).toPass({ timeout: 90_000 }),
      );

      test("the patch that upgrades another's StatefulSet: three", async ({ page }) => {
        const task = counted(page);
        await page.goto('/');
        await task.link(/aged\/zk-search/);
        await task.link('Upgrade', true);
        await expect(page).toHaveURL(/\/upgrade$/);
        await expect(page.getByRole('link', { name: 'Adopt it to change it here' })).toHaveAttribute('href', /zk-search\/adopt$/);
        await task.on('summary:has-text("Change the image")');
        await expect(page.locator('.remedies pre')).toContainText(/patch statefulset\.apps\/zk-search .*zookeeper:3\.7\.2.*zookeeper:3\.8\.6/);
        await expect(page.getByRole('button', { name: 'Review plan' })).toHaveCount(0);
        expect(task.clicks()).toBe(3);
      });

      test('which ensembles run an old release, and which one to run: none', async ({ page }) => {
        await page.goto('/problems');
        const group = page.locator('.finding-group:has(#release_unsupported)');
        await expect(group).toContainText('upgrade to 3.8.6.');
        await expect(group.locator('li', { hasText: 'aged/zk-search' }).locator('.remedies .btn').first()).toBeVisible();
      });
    });

    test('what a team uses: none', async ({ page }) => {
      await page.goto('/teams/home?scope=alpha/orders');
      await expect(page.getByRole('main')).toContainText(/CPU.*Memory.*Storage\D*15\s?Gi/s);
    });

    test('adding a cluster, up to the check of its address: one', async ({ page }) => {
      const task = counted(page);
      await page.goto('/clusters');
      await page.fill('#name', 'gamma');
      await page.fill('#server', 'not an address');
      await page.fill('#token', 'placeholder');
      await task.button('Check access and save');
      await expect(page.locator('#server')).toHaveAttribute('aria-invalid', 'true');
      await expect(page.locator('#name')).toHaveValue('gamma');
      await expect(page.locator('#token')).toHaveValue('');
      expect(task.clicks()).toBe(1);
    });

    test('who leads, and how far the others are behind: one', async ({ page }) => {
      const task = counted(page);
      await page.goto('/');
      await task.link(/payments\/zk-payments/);
      await expect(page.locator('#members')).toBeVisible();
      await expect(page.getByRole('main')).toContainText('Leader');
      expect(task.clicks()).toBe(1);
    });

    test('the data of a znode: two', async ({ page }) => {
      const task = counted(page);
      await page.goto(orders);
      await task.link('Znodes');
      await task.znode('brokers');
      await expect(page.locator('#znode')).toHaveText('/brokers');
      expect(task.clicks()).toBe(2);
    });

    test('which client holds an ephemeral znode: one', async ({ page }) => {
      const task = counted(page);
      await page.goto(orders);
      await task.link('Znodes');
      await typed(page, '/brokers/ids/1');
      await expect(page.locator('section:has(#holder)')).toContainText(/Client[\d.]+:\d+connected to zk-orders-\d/);
      expect(task.clicks()).toBe(1);
    });

    test('every znode with a word in its name: one', async ({ page }) => {
      const task = counted(page);
      await page.goto(orders);
      await task.link('Znodes');
      await typed(page, 'orders');
      await expect(page.getByRole('main')).toContainText('/brokers/topics/orders.placed');
      expect(task.clicks()).toBe(1);
    });

    test('a change of a znode, up to its last button: two', async ({ page }) => {
      const task = counted(page);
      await page.goto(orders);
      await task.link('Znodes');
      await typed(page, '/cluster/id');
      await task.control('Edit');
      await expect(page.getByRole('button', { name: /^(Save|Review)/ })).toBeVisible();
      expect(task.clicks()).toBe(2);
    });

    test('a subtree as a file: four', async ({ page }) => {
      const task = counted(page);
      await page.goto(orders);
      await task.link('Znodes');
      await task.znode('brokers');
      await expect(page.locator('#znode')).toHaveText('/brokers');
      await task.on('main details:has(a[href*="/znodes/export"]) summary');
      const [file] = await Promise.all([page.waitForEvent('download'), task.link('Export with everything below')]);
      expect(readFileSync(await file.path(), 'utf8')).toContain('"/brokers/topics/returns"');
      expect(task.clicks()).toBe(4);
    });

    test('the plan of a new ensemble, up to its last button: two', async ({ page }) => {
      const task = counted(page);
      await page.goto('/');
      await task.link('Create ensemble');
      await page.selectOption('#cluster', 'beta');
      await page.fill('#namespace', 'shop');
      await page.fill('#name', 'zk-counted');
      await task.button('Review');
      await expect(page.getByRole('button', { name: 'Create ensemble' })).toBeVisible();
      expect(task.clicks()).toBe(2);
    });

    test('the plan of five members: three', async ({ page }) => {
      const task = counted(page);
      await page.goto('/ensembles/alpha/events/zk-events');
      await task.link('Scale', true);
      await task.on('label:has(input[name=to][value="5"])');
      await task.on('main form:has(input[name=to]) button');
      await expect(page).toHaveURL(/to=5/);
      await expect(page.locator('#reason')).toBeVisible();
      expect(task.clicks()).toBe(3);
    });

    test('an account that reads one namespace: two', async ({ page }) => {
      const task = counted(page);
      await page.goto('/access');
      await task.link('Add an account');
      await page.fill('#name', `reader-${Date.now()}`);
      await page.selectOption('#role', 'viewer');
      await page.fill('#scope', 'alpha/orders');
      await task.button(/^Add$/);
      await expect(page.locator('code.secret')).toBeVisible();
      expect(task.clicks()).toBe(2);
    });

    test('an API token: two', async ({ page }) => {
      const task = counted(page);
      await page.goto('/access');
      await task.link('API tokens');
      await expect(page).toHaveURL(/tokens/);
      await page.fill('#name', `ci-${Date.now()}`);
      await task.button('Create token');
      await expect(page.locator('code.secret')).toHaveText(/^mng_/);
      expect(task.clicks()).toBe(2);
    });

    test('who restarted what yesterday: one', async ({ page }) => {
      const task = counted(page);
      await page.goto('/audit?action=restart');
      await task.link('Yesterday');
      await expect(page).toHaveURL(/(?=.*action=restart)(?=.*since=)(?=.*until=)/);
      expect(task.clicks()).toBe(1);
    });

    test('the plan of a restart, up to its last button: one', async ({ page }) => {
      const task = counted(page);
      await page.goto('/ensembles/beta/payments/zk-payments');
      await task.link('Restart', true);
      await expect(page.locator('#reason')).toBeVisible();
      expect(task.clicks()).toBe(1);
    });

    test('the plan of a deletion: two', async ({ page }) => {
      const task = counted(page);
      await page.goto('/ensembles/beta/payments/zk-payments');
      await task.menu();
      await task.link('Delete');
      await expect(page.getByRole('main')).toContainText('Keep the volumes');
      expect(task.clicks()).toBe(2);
    });

    test('the log of a failing member, with its cause explained: two', async ({ page }) => {
      const task = counted(page);
      await page.goto('/');
      await task.link(/inventory\/zk-inventory/);
      await task.link('Show log');
      await expect(page.locator('.logs-page .log')).toContainText('Do: free up space');
      expect(task.clicks()).toBe(2);
    });

    test('the latency since this morning: two', async ({ page }) => {
      const task = counted(page);
      await page.goto(orders);
      await task.link('Monitoring');
      await task.link('6 h');
      await expect(page).toHaveURL(/range=6h/);
      await expect(page.getByRole('figure').filter({ hasText: 'Latency' })).toContainText(/peak[\d.,]+ ms/);
      expect(task.clicks()).toBe(2);
    });

    test('what was done today: one', async ({ page }) => {
      const task = counted(page);
      await page.goto('/audit');
      await task.link('Today');
      await expect(page).toHaveURL(/since=\d{4}-\d\d-\d\d/);
      await expect(page.getByRole('main')).toContainText('Sign in');
      expect(task.clicks()).toBe(1);
    });

    test('what is wrong anywhere, and how many have it: none', async ({ page }) => {
      await page.goto('/problems');
      await expect(page.getByRole('main')).toContainText('Single member');
      await expect(page.getByRole('main').getByRole('link', { name: /zk-single/ }).first()).toBeVisible();
    });
  });

test('a finding is accepted with a reason until a day, and reopened', async ({ page }, info) => {
  test.skip(info.project.name === 'with scripts', 'once is enough: both act on one ensemble');
  await page.goto('/problems');
  const single = page.locator('.finding-group:has(#single_member)');
  await single.locator('summary', { hasText: 'Accept' }).click();
  for (const box of await single.getByRole('checkbox').all()) if (!(await box.getAttribute('value'))?.endsWith('/zk-single')) await box.uncheck();
  await single.getByLabel('Reason').fill(' ');
  await single.getByRole('spinbutton').fill('30');
  await single.getByRole('button', { name: 'Accept' }).click();
  // The rejected form comes back open, as it was sent.
  await expect(page).toHaveURL(/problem=/);
  await expect(single.getByRole('spinbutton')).toHaveValue('30');
  await expect(single.getByRole('checkbox', { checked: true })).toHaveValue(/\/zk-single$/);
  await single.getByLabel('Reason').fill('CHG-30: a test system');
  await single.getByRole('button', { name: 'Accept' }).click();
  const accepted = page.locator('section:has(#accepted)');
  await expect(accepted).toContainText('CHG-30: a test system');
  await accepted.getByRole('button', { name: /Reopen .*zk-single/ }).click();
  await expect(page.locator('.finding-group:has(#single_member)')).toContainText('zk-single');
});

test('a view of the fleet is saved under a name, and stands beside every page', async ({ page }, info) => {
  const name = `Beta ${info.project.name}`;
  await page.goto('/?cluster=beta');
  await page.getByRole('link', { name: 'Save this view' }).click();
  await page.fill('#view', name);
  await page.getByRole('button', { name: 'Save this view' }).click();
  await page.goto('/operations');
  await page.locator('aside').getByRole('link', { name }).click();
  await expect(page).toHaveURL(/\?cluster=beta$/);
  await page.goto('/views');
  await page.getByRole('button', { name: `Remove ${name}` }).click();
  await expect(page.locator('aside').getByRole('link', { name })).toHaveCount(0);
});

test('a refusal leads to the roles behind it', async ({ page }) => {
  await page.goto('/access/why?verb=scale&on=alpha%2Forders%2Fzk-orders');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('alpha/orders/zk-orders: you have permission to scale');
  await expect(page.getByRole('main')).toContainText('administrator, everything');
});

test('the audit is verified on its page, and leaves as a file', async ({ page }) => {
  await page.goto('/audit');
  await page.getByRole('link', { name: 'Verify' }).click();
  await expect(page.getByRole('main')).toContainText(/Verified: [\d,]+ records, none missing or altered\./);
  const file = await page.request.get('/api/v1/audit/export.csv?action=sign_in');
  expect(file.headers()['content-type']).toContain('text/csv');
  expect((await file.text()).split('\r\n')[1]).toContain(',sign_in,');
});
