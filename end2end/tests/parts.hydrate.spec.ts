// The program of a page comes in parts: a click before they are there does what it does without scripts, and a part that does not come is said.
import { expect, hydrated, test } from '../support/story.ts';

test.describe('on its way', () => {
  test('a click before the page is live leads where it says', async ({ page }) => {
    let arrives = () => {};
    const held = new Promise<void>((resolve) => (arrives = resolve));
    // The page that asked may be gone by then.
    await page.route('**/pkg/split_ensemble.wasm', async (route) => {
      await held;
      await route.continue().catch(() => {});
    });
    const asked = page.waitForRequest('**/pkg/split_ensemble.wasm');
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
    await page.route('**/pkg/split_panel.wasm', (route) => route.abort());
    await page.goto('/');
    await hydrated(page);
    await page.getByRole('link', { name: 'Audit' }).click();
    await expect(page.getByRole('heading', { name: "This page couldn't be loaded." })).toBeVisible();
    await page.unroute('**/pkg/split_panel.wasm');
    await page.getByRole('link', { name: 'Try again' }).click();
    await expect(page).toHaveURL(/\/audit/);
    await hydrated(page);
    await expect(page.getByRole('heading', { level: 1 })).toContainText('Audit');
  });

  test('the fleet lives without the words of other pages, and says when those do not come', async ({ page }) => {
    await page.route('**/pkg/split_english_pages.wasm', (route) => route.abort());
    await page.goto('/');
    await hydrated(page);
    await page.getByRole('link', { name: 'Findings' }).click();
    await expect(page.getByRole('heading', { name: "This page couldn't be loaded." })).toBeVisible();
    await page.unroute('**/pkg/split_english_pages.wasm');
    await page.getByRole('link', { name: 'Audit' }).click();
    await expect(page.getByRole('heading', { level: 1 })).toContainText('Audit');
    await expect(page.locator('.crumbs')).toHaveText('Audit');
  });
});
