// The program of a page comes in parts: a click before they are there does what it does without scripts, and a part that does not come is said.
import { expect, hydrated, test } from '../support/story.ts';

test('the fleet needs no part, also to search it', async ({ page }) => {
  const fetched = new Set<string>();
  page.on('request', (asked) => /\.(js|wasm)$/.test(asked.url()) && fetched.add(new URL(asked.url()).pathname));
  await page.goto('/?cluster=alpha');
  await hydrated(page);
  await page.evaluate(() => Object.assign(window, { untouched: true }));
  await page.getByRole('main').getByRole('searchbox').fill('orders');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL('/?q=orders&cluster=alpha');
  await expect(page.locator('table.fleet a.go')).toHaveText(['orders/zk-orders']);
  expect(await page.evaluate(() => 'untouched' in window)).toBe(true);
  expect([...fetched].sort()).toEqual(['/pkg/menagerie.js', '/pkg/menagerie.wasm', '/pkg/parts.js']);
});

test('an ensemble opened first needs at most eight scripts', async ({ page }) => {
  const fetched = new Set<string>();
  page.on('request', (request) => /\.(js|wasm)$/.test(request.url()) && fetched.add(new URL(request.url()).pathname));
  await page.goto('/ensembles/alpha/orders/zk-orders');
  await hydrated(page);
  expect(fetched.size, [...fetched].join(' ')).toBeLessThanOrEqual(8);
  for (const file of ['shared_others', 'split_english_pages', 'split_problems']) expect([...fetched]).not.toContain(`/pkg/${file}.wasm`);
});

test('the explorer opened first needs no code of the other pages', async ({ page }) => {
  const fetched = new Set<string>();
  page.on('request', (request) => fetched.add(new URL(request.url()).pathname));
  await page.goto('/ensembles/alpha/orders/zk-orders/znodes');
  await hydrated(page);
  expect([...fetched]).toContain('/pkg/split_znodes.wasm');
  for (const file of ['shared_others', 'split_znode_tools']) expect([...fetched]).not.toContain(`/pkg/${file}.wasm`);
});

test.describe('on its way', () => {
  test('a click before the page is live leads where it says', async ({ page }) => {
    let arrives = () => {};
    const held = new Promise<void>((resolve) => (arrives = resolve));
    // The page that asked may be gone by then.
    await page.route('**/pkg/split_change.wasm', async (route) => {
      await held;
      await route.continue().catch(() => {});
    });
    const asked = page.waitForRequest('**/pkg/split_change.wasm');
    await page.goto('/operations', { waitUntil: 'commit' });
    await asked;
    await page.getByRole('link', { name: 'Audit' }).click();
    arrives();
    await expect(page).toHaveURL(/\/audit/);
    await expect(page.getByRole('heading', { level: 1 })).toContainText('Audit');
    await hydrated(page);
  });
});

test.describe('lost', () => {
  test.use({ tolerates: /ERR_FAILED|Failed to fetch/ });

  test('a part that does not come is said, with another try', async ({ page }) => {
    await page.route('**/pkg/split_admin.wasm', (route) => route.abort());
    await page.goto('/');
    await hydrated(page);
    await page.getByRole('link', { name: 'Audit' }).click();
    await expect(page.getByRole('heading', { name: "This page couldn't be loaded." })).toBeVisible();
    await page.unroute('**/pkg/split_admin.wasm');
    await page.getByRole('link', { name: 'Try again' }).click();
    await expect(page).toHaveURL(/\/audit/);
    await hydrated(page);
    await expect(page.getByRole('heading', { level: 1 })).toContainText('Audit');
  });

  test('a page whose own part fails to load works as it does without scripts', async ({ page }) => {
    await page.route('**/pkg/split_change.wasm', (route) => route.abort());
    await page.goto('/operations', { waitUntil: 'networkidle' });
    await expect(page.getByRole('heading', { level: 1 })).toContainText('Changes');
    await page.getByRole('link', { name: 'Audit' }).click();
    await expect(page.getByRole('heading', { level: 1 })).toContainText('Audit');
    await hydrated(page);
  });

  test('a fleet that does not come says why', async ({ page }) => {
    await page.goto('/');
    await hydrated(page);
    await page.route('**/ui/list_fleet?*', (route) => route.abort());
    await page.locator('aside').getByRole('link', { name: /^beta/ }).click();
    await expect(page.getByRole('heading', { name: 'Menagerie does not respond.' })).toBeVisible();
  });

  test('the fleet lives without the words of other pages, and says when those do not come', async ({ page }) => {
    await page.route('**/pkg/split_english_pages.wasm', (route) => route.abort());
    await page.goto('/');
    await hydrated(page);
    await page.getByRole('link', { name: 'Problems' }).click();
    await expect(page.getByRole('heading', { name: "This page couldn't be loaded." })).toBeVisible();
    await page.unroute('**/pkg/split_english_pages.wasm');
    await page.getByRole('link', { name: 'Audit' }).click();
    await expect(page.getByRole('heading', { level: 1 })).toContainText('Audit');
    await expect(page.locator('.crumbs')).toHaveText('Audit');
  });
});
