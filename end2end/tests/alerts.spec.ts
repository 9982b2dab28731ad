// The demo's broken ensemble raises an alert; people mute it, set a threshold, ask what a loss would cost, and share a status page.
import { expect, test } from '../support/story.ts';

test.beforeEach(({ javaScriptEnabled }, info) => {
  test.skip(javaScriptEnabled !== false && !info.title.startsWith('an alert'), 'plain forms; their pages are read with scripts elsewhere');
});

test('an alert names its cause, and is muted with a reason and unmuted', async ({ page }) => {
  const group = page.locator('section:has(#firing) .alert-group').filter({ has: page.getByRole('heading', { name: 'At risk' }) });
  const alert = group.locator('li:not(.clues li)').filter({ hasText: 'zk-inventory' });
  await expect(async () => {
    await page.goto('/alerts');
    await expect(alert).toContainText('no space left', { timeout: 1_000 });
  }).toPass({ timeout: 100_000, intervals: [2_000] });
  await alert.getByRole('link', { name: /^Mute/ }).click();
  await expect(page.locator('#scope')).toHaveValue('beta/inventory/zk-inventory');
  await page.fill('#hours', 'four');
  await page.fill('#reason', 'CHG-40: a larger volume is ordered');
  await page.getByRole('button', { name: 'Mute', exact: true }).click();
  await expect(page.getByRole('alert').filter({ hasText: 'Hours:' })).toBeVisible();
  await expect(page.locator('#reason')).toHaveValue(/CHG-40/);
  await page.fill('#hours', '4');
  await page.getByRole('button', { name: 'Mute', exact: true }).click();
  await expect(alert).toContainText('muted until');
  await page.locator('summary', { hasText: 'State' }).click();
  await page.getByRole('link', { name: 'Unacknowledged' }).click();
  await expect(alert).toHaveCount(0);
  await page.getByRole('button', { name: /^Unmute.*zk-inventory/ }).click();
  await expect(alert).not.toContainText('muted until');
  await page.goto('/ensembles/beta/inventory/zk-inventory/timeline');
  await expect(page.getByRole('main')).toContainText('CHG-40');
});

test('a threshold changes a rule for a namespace until it is removed', async ({ page }) => {
  const latency = page.getByRole('row', { name: /^High latency/ });
  await page.goto('/alerts/rules?scope=alpha/orders');
  await latency.getByRole('cell').getByRole('link').click();
  await expect(page.locator('#rule')).toHaveValue('latency');
  await page.fill('#limit', '250');
  await page.getByRole('button', { name: 'Set threshold' }).click();
  await expect(latency).toContainText('above 250 ms');
  await page.getByRole('button', { name: /^Remove: High latency/ }).click();
  await expect(page.getByRole('button', { name: /^Remove: High latency/ })).toHaveCount(0);
  await expect(latency).toContainText('above 10 ms');
});

test('what if says which ensemble two pods would stop', async ({ page }) => {
  await page.goto('/what-if');
  await page.fill('#pods', 'zk-payments-0, zk-payments-1');
  await page.getByRole('button', { name: 'Show the effect' }).click();
  await expect(page.locator('section:has(#affected) li').filter({ hasText: 'zk-payments' })).toContainText('Loses quorum');
});

test('a status page opens for a stranger until its link is revoked', async ({ page, browser, javaScriptEnabled }) => {
  const name = `shop-${Date.now()}`;
  await page.goto('/ensembles/alpha/orders/zk-orders');
  await page.getByRole('link', { name: 'Links', exact: true }).click();
  await page.fill('#name', name);
  await page.getByRole('button', { name: 'Create link' }).click();
  const link = await page.locator('code.secret').innerText();

  const stranger = await browser.newPage({ javaScriptEnabled, storageState: { cookies: [], origins: [] } });
  await stranger.goto(link);
  await expect(stranger.locator('.now')).toHaveText('Available');
  await expect(stranger.locator('.days li')).toHaveCount(30);
  await page.getByRole('button', { name: `Revoke ${name}` }).click();
  await expect(page.getByRole('button', { name: `Revoke ${name}` })).toHaveCount(0);
  expect((await stranger.reload())?.status()).toBe(404);
  await expect(stranger.getByRole('main')).toContainText('expired or was revoked');
  await stranger.close();
});
