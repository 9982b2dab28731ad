// Every page of an ensemble shares one header, one row of tabs and one event stream.
import { serious } from '../support/accessible.ts';
import { expect, hydrated, test, type Page } from '../support/story.ts';

const orders = '/ensembles/alpha/orders/zk-orders';

/** Waits for a live update of the overview. The demo's clients write all the time. */
async function updated(page: Page) {
  const zxid = page.locator('.ensemble-page .tbl td').nth(2);
  await expect(zxid).not.toHaveText((await zxid.textContent())!, { timeout: 30_000 });
}

test('tabs and plans keep the frame and its one stream', async ({ page }) => {
  const streams: string[] = [];
  page.on('request', (request) => request.resourceType() === 'eventsource' && streams.push(new URL(request.url()).pathname));
  await page.goto(orders);
  await hydrated(page);
  const tabs = page.locator('.ensemble-frame .tabs');
  const pages = [['Znodes'], ['Clients'], ['Monitoring', 'Timeline'], ['Monitoring', 'Logs'], ['Monitoring', 'Alerts'], ['Backups'], ['Settings'], ['Changes'], ['Changes', 'Audit']];
  for (const [tab, name = tab] of pages) {
    await tabs.getByRole('link', { name: tab }).click();
    if (name !== tab) await page.locator('.subtabs').getByRole('link', { name }).click();
    await expect(page).toHaveURL(`${orders}/${name.toLowerCase()}`);
    await expect(page).toHaveTitle(new RegExp(name));
    await expect(tabs.locator('[aria-current]')).toContainText(tab);
    await expect(page.locator('h1')).toHaveText('orders/zk-orders');
  }
  await page.getByRole('link', { name: 'Yesterday' }).click();
  await expect(page).toHaveURL(/zk-orders\/audit\?since=/);
  await page.locator('.ehead').getByRole('link', { name: 'Restart' }).click();
  await expect(page.locator('#guards')).toBeVisible();
  await expect(page.locator('.ehead .pulse')).toBeVisible();
  expect(streams).toEqual([`/events${orders}`]);
});

test('Connect is one click from any tab, and copies the chosen example', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto(`${orders}/operations`);
  await hydrated(page);
  await page.locator('.ehead').getByRole('link', { name: 'Connect' }).click();
  await expect(page.locator('#connect')).toBeInViewport();
  const panel = page.locator('.connect');
  await expect(panel).toContainText(/kubectl -n orders port-forward pod\/zk-orders-\d 2181:2181/);
  await panel.getByRole('link', { name: 'Python' }).click();
  const example = panel.getByRole('group', { name: 'Example' });
  await expect(example).toContainText('KazooClient');
  await example.getByRole('button', { name: 'Copy' }).click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toMatch(/hosts="[\w-]+\.orders\.svc:2181"/);
  expect(await serious(page)).toEqual([]);
});

test("a member's menu works by keyboard, and stays open through updates", async ({ page }) => {
  await page.goto(orders);
  await hydrated(page);
  await page.getByRole('button', { name: 'Actions for member 2' }).press('Enter');
  await expect(page.getByRole('link', { name: 'Show its logs' })).toHaveAttribute('href', /pod=zk-orders-1/);
  await expect(page.getByRole('link', { name: 'Replace this member' })).toHaveAttribute('href', /replace\?member=2$/);
  await page.keyboard.press('Tab');
  await updated(page);
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(`${orders}/restart?member=2`);
});

test('on a phone the current tab is in view', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 900 });
  await page.goto(`${orders}/audit`);
  await hydrated(page);
  await expect(page.locator('.tabs [aria-current]')).toBeInViewport({ ratio: 0.9 });
});

test('a tab keeps the focus through updates', async ({ page }) => {
  await page.goto(orders);
  await hydrated(page);
  const tab = page.locator('.tabs').getByRole('link', { name: 'Monitoring' });
  await tab.focus();
  await updated(page);
  await expect(tab).toBeFocused();
});

test('the lists of an ensemble that does not exist open, but its overview is not found', async ({ page }) => {
  expect((await page.goto('/ensembles/alpha/orders/zk/operations'))?.status()).toBe(200);
  await hydrated(page);
  await expect(page.locator('h1')).toHaveText('orders/zk');
  await expect(page.getByRole('main')).not.toContainText('zk-orders');
  expect((await page.goto('/ensembles/alpha/orders/zk'))?.status()).toBe(404);
});

test("a page never stands under another ensemble's name", async ({ page }) => {
  await page.goto(orders);
  await hydrated(page);
  let release = () => {};
  const held = new Promise<void>((resolve) => (release = resolve));
  await page.route(/get_ensemble\?/, (route) => held.then(() => route.continue()));
  await page.keyboard.press('Control+k');
  await page.keyboard.type('timeline zk-payments');
  await page.keyboard.press('Enter');
  await expect(page.locator('.timeline-page')).toBeVisible();
  const frame = page.locator('.ensemble-frame');
  await expect(frame).toHaveCSS('opacity', '0');
  release();
  await expect(frame.locator('h1')).toHaveText('payments/zk-payments');
  await expect(frame).toHaveCSS('opacity', '1');
});
