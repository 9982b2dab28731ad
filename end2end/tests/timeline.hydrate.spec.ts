import { expect, hydrated, test } from '../support/story.ts';

const orders = '/ensembles/alpha/orders/zk-orders';

test('a click on a chart leads back to its time, and a time without a record says so', async ({ page }) => {
  await page.goto(`${orders}/timeline`);
  await hydrated(page);
  const chart = page.getByRole('figure').filter({ hasText: /^Znodes/ });
  const plot = chart.locator('.plot');
  // Near the last point that was measured.
  const last = Number((await chart.locator('.series').first().getAttribute('d'))!.split('H').at(-1)) - 0.5;
  const points = Number((await plot.locator('svg').getAttribute('viewBox'))!.split(' ')[2]);
  const position = { x: ((await plot.boundingBox())!.width * (last - 1)) / points, y: 20 };
  await plot.hover({ position });
  await expect(chart.locator('.chart-tip')).toContainText(/Member 1[\d,]+Member 2/);
  await expect(page.getByRole('figure').filter({ hasText: /^Connections/ }).locator('.chart-tip')).toBeVisible();
  await plot.click({ position });
  const then = page.locator('section:has(#then)');
  await expect(then.getByRole('row', { name: /zk-orders-0/ })).toBeVisible();
  await page.getByLabel('Time (UTC)').fill('2020-02-02T03:00');
  await page.getByRole('button', { name: 'Show' }).click();
  await expect(then).toContainText('Nothing was recorded at this time.');
});

test('an enlarged chart stays so in another range', async ({ page }) => {
  await page.goto(`${orders}/timeline`);
  await hydrated(page);
  const plot = page.getByRole('figure').filter({ hasText: /^Znodes/ }).locator('.plot');
  await page.getByRole('checkbox', { name: 'Enlarge: Znodes' }).check();
  await page.getByRole('link', { name: '15 min' }).click();
  await expect(page.locator('.time-bar [aria-current]')).toHaveText('15 min');
  expect((await plot.boundingBox())!.width).toBeGreaterThan(900);
});

test('a log is followed until that is turned off', async ({ page }) => {
  await page.goto(`${orders}/logs?probes=true`);
  const [newest, follow] = [page.locator('.log time').first(), page.getByRole('button', { name: 'Follow' })];
  await expect(newest).not.toHaveText(await newest.innerText(), { timeout: 90_000 });
  await follow.click();
  await expect(follow).toHaveAttribute('aria-pressed', 'false');
  await expect(page.waitForRequest(/get_logs/, { timeout: 5_000 })).rejects.toThrow();
});
