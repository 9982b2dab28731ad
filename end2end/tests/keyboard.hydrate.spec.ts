// Everything is reachable by keyboard, and a key never does more than open a page.
import { expect, hydrated, test } from '../support/story.ts';

test('rows are walked with j and k and opened with Enter; g o goes to changes; a plan is a key away', async ({ page }) => {
  await page.goto('/?sort=name');
  await hydrated(page);
  await page.keyboard.press('j');
  await page.keyboard.press('j');
  await page.keyboard.press('k');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/\/ensembles\/alpha\/events\/zk-events$/);
  await hydrated(page);
  await page.keyboard.press('r');
  await expect(page).toHaveURL(/zk-events\/restart$/);
  await page.keyboard.press('g');
  await page.keyboard.press('o');
  await expect(page).toHaveURL(/\/changes$/);
});

test('the list of keys opens with ? and closes with Escape, and typing in a field is only typing', async ({ page }) => {
  await page.goto('/');
  await hydrated(page);
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toBeHidden();
  await page.keyboard.press('/');
  await page.keyboard.type('gok');
  await expect(page).toHaveURL(/\/$/);
  await expect(page.locator('input[name=q]')).toHaveValue('gok');
});

test('Ctrl K searches everything while someone types, and finds a name that was mistyped', async ({ page }) => {
  await page.goto('/');
  await hydrated(page);
  await page.keyboard.press('Control+k');
  await expect(page.getByRole('dialog').getByRole('combobox')).toBeFocused();
  await page.keyboard.type('restart paymnets');
  await expect(page.getByRole('listbox')).toContainText('Restart payments/zk-payments');
  await page.getByRole('dialog').getByRole('combobox').fill('');
  await page.keyboard.type('zk-orders-2');
  await page.getByRole('option', { name: 'orders/zk-orders-2' }).click();
  await expect(page).toHaveURL(/\/ensembles\/alpha\/orders\/zk-orders$/);
});

test('the first Tab leads past the menu to the content', async ({ page }) => {
  await page.goto('/');
  await hydrated(page);
  await page.keyboard.press('Tab');
  await expect(page.getByRole('link', { name: 'Skip to content' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.locator('#main')).toBeFocused();
});

test('the fleet follows what is typed into its filter, and the way back leads to the whole of it', async ({ page }) => {
  await page.goto('/');
  await hydrated(page);
  const rows = page.locator('table.fleet tbody tr:has(a.go)');
  const filter = page.locator('.filters input[name=q]');
  await filter.pressSequentially('orders', { delay: 60 });
  await expect(page).toHaveURL(/[?&]q=orders/);
  await expect(rows).toHaveCount(1);
  await expect(filter).toBeFocused();
  await expect(filter).toHaveValue('orders');
  await page.goBack();
  await expect(rows.nth(1)).toBeVisible();
  await expect(filter).toHaveValue('');
});
