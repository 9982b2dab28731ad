// Timeline, Logs and Alerts share one time range and zone.
import type { Page } from '@playwright/test';
import { expect, hydrated, test } from '../support/story.ts';

const orders = '/ensembles/alpha/orders/zk-orders';

async function open(page: Page, path: string) {
  await page.goto(path);
  await hydrated(page);
}

test('a dragged range follows to the other tabs', async ({ page }) => {
  await open(page, `${orders}/logs?from=2026-01-05T09:00&to=2026-01-05T12:00`);
  const plot = page.locator('.time-strip .plot');
  const { x, y, width } = (await plot.boundingBox())!;
  // From right to left, and out of the plot.
  await page.mouse.move(x + (width * 119.5) / 180, y + 10);
  await page.mouse.down();
  await page.mouse.move(x + (width * 60.5) / 180, y + 80, { steps: 3 });
  await page.mouse.up();
  const dragged = '2026-01-05 10:00:00 – 11:00:00';
  await expect(page.getByTitle('Custom range')).toHaveText(dragged);
  for (const tab of ['timeline', 'alerts', 'logs']) {
    await page.locator(`.subtabs a[href*="zk-orders/${tab}"]`).click();
    await expect(page.locator(`.${tab}-page`).getByTitle('Custom range')).toHaveText(dragged);
  }
});

test('the keyboard zooms down to five minutes, and Back zooms out', async ({ page }) => {
  await open(page, `${orders}/timeline`);
  const current = page.locator('.time-bar [aria-current]');
  await page.getByRole('link', { name: 'Zoom in' }).focus();
  for (const range of ['15 min', '5 min']) {
    await page.keyboard.press('Enter');
    await expect(current).toHaveText(range);
  }
  await page.goBack();
  await expect(current).toHaveText('15 min');
});

test.describe('in Berlin', () => {
  test.use({ timezoneId: 'Europe/Berlin' });

  test('the hour that repeats is told apart by its offset', async ({ page }) => {
    await open(page, `${orders}/alerts?from=2025-10-26T00:30&to=2025-10-26T01:30`);
    await page.getByTitle('Time zone').click();
    await expect(page.locator('#zones option[value="Asia/Tokyo"]')).toHaveCount(1);
    await page.getByRole('link', { name: 'Europe/Berlin (this browser)' }).click();
    await expect(page.getByTitle('Custom range')).toHaveText('2025-10-26 02:30:00 UTC+2 – 02:30:00 UTC+1');
  });
});

test.describe('without scripts', () => {
  test.use({ javaScriptEnabled: false });

  test('a typed range and zone keep the filters', async ({ page }) => {
    await page.goto(`${orders}/logs?level=error&tz=Mars`);
    await expect(page.getByText('The time zone is unknown.')).toBeVisible();
    await page.getByTitle('Custom range').click();
    await page.fill('#from', '2026-01-05T09:00');
    await page.fill('#to', '2026-01-05T10:00');
    await page.getByRole('button', { name: 'Set range' }).click();
    await page.getByTitle('Time zone').click();
    await page.fill('#tz', 'asia/tokyo');
    await page.getByRole('button', { name: 'Set time zone' }).click();
    await expect(page.getByTitle('Custom range')).toHaveText('2026-01-05 18:00:00 – 19:00:00');
    await expect(page.getByLabel('Level')).toHaveValue('error');
  });
});

test('the overview draws a line for each member, and says so when it has no database', async ({ page }) => {
  await open(page, orders);
  const charts = page.getByRole('region', { name: 'Last hour' });
  await expect(charts.getByRole('figure').filter({ hasText: 'Znodes' }).locator('.hue-1, .hue-2, .hue-3')).toHaveCount(3);
  await page.route(/get_overview_series/, (route) => route.fulfill({ contentType: 'application/json', body: 'null' }));
  await open(page, orders);
  await expect(charts).toContainText("Charts can't be loaded.");
});
