// Ctrl K opens over the page, and slow pages and forms show progress.
import { serious } from '../support/accessible.ts';
import { expect, hydrated, test, type Page } from '../support/story.ts';

const orders = '/ensembles/alpha/orders/zk-orders';

async function open(page: Page, url: string) {
  await page.goto(url);
  await hydrated(page);
}

/** Holds back matching requests until the returned function is called. */
async function hold(page: Page, url: RegExp) {
  let release = () => {};
  const held = new Promise<void>((resolve) => (release = resolve));
  await page.route(url, async (route) => {
    await held;
    await route.continue().catch(() => {});
  });
  return release;
}

test('the palette leaves the form behind it as it was', async ({ page }) => {
  await open(page, `${orders}/znodes/import`);
  await page.fill('#to', '/half/typed');
  await page.keyboard.press('Control+k');
  await page.keyboard.type('backup');
  const options = page.getByRole('listbox', { name: 'Search' }).getByRole('option');
  await expect(options.first()).toContainText('Backups orders/zk-orders');
  await page.keyboard.press('ArrowUp');
  await expect(options.last()).toHaveAttribute('aria-selected', 'true');
  expect(await serious(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(page.locator('#to')).toBeFocused();
  await expect(page.locator('#to')).toHaveValue('/half/typed');
  await page.keyboard.press('Control+k');
  await page.keyboard.type('qqqqq');
  await expect(page.getByRole('dialog').getByRole('combobox')).toHaveValue('qqqqq');
  await expect(page.getByRole('dialog')).toContainText('No matches');
});

test('what is typed before the palette has loaded still opens its result', async ({ page }) => {
  await open(page, '/');
  const release = await hold(page, /split_english_pages/);
  await page.keyboard.press('Control+k');
  await page.keyboard.type('timeline zk-orders');
  await page.keyboard.press('Enter');
  release();
  await expect(page).toHaveURL(`${orders}/timeline`);
  await expect(page.getByRole('dialog')).toBeHidden();
});

test('a slow page shows progress until it is there', async ({ page }) => {
  await open(page, '/');
  const release = await hold(page, /ui\/what_if/);
  await page.getByRole('link', { name: 'What if' }).click();
  const progress = page.getByRole('progressbar', { name: 'Working' });
  await expect(progress).toBeVisible();
  release();
  await expect(page.locator('#domains')).toBeVisible();
  await expect(progress).toBeHidden();
});

test('a submitted form shows progress while its page is still there', async ({ page }) => {
  await open(page, '/search');
  // A response without content leaves the document in place, where a test can still inspect it.
  await page.route(/\/search\?q=slow$/, (route) => (route.request().isNavigationRequest() ? route.fulfill({ status: 204 }) : route.continue()));
  await page.fill('#everything', 'slow');
  await expect(page.getByRole('main')).toContainText('No matches');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('progressbar', { name: 'Working' })).toBeVisible();
});
