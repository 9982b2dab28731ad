// Bulk changes: rows of the fleet become one plan and one request.
import { serious } from '../support/accessible.ts';
import { expect, test } from '../support/story.ts';

test('selected rows are planned together, scheduled, and withdrawn', async ({ page, javaScriptEnabled }) => {
  await page.goto('/');
  await page.getByRole('checkbox', { name: 'alpha/legacy/zk-single' }).check();
  await page.getByRole('checkbox', { name: 'beta/payments/zk-payments' }).check();
  await page.getByRole('button', { name: 'Change selected' }).click();
  await expect(page.locator('#version')).toBeHidden();
  await page.fill('#concurrency', '11');
  await page.getByRole('button', { name: 'Review plan' }).click();
  await expect(page.locator('#concurrency')).toHaveAttribute('aria-invalid', 'true');
  await page.fill('#concurrency', '2');
  await page.getByRole('button', { name: 'Review plan' }).click();

  const items = page.locator('.bulk-items > li');
  await expect(items).toHaveCount(2);
  await expect(items.first()).toContainText('canary');
  if (javaScriptEnabled) expect(await serious(page)).toEqual([]);
  await page.fill('#reason', 'CHG-9: new nodes');
  await page.getByText('Start at a set time').click();
  await page.fill('#start_at', new Date(Date.now() + 86_400_000).toISOString().slice(0, 16));
  await page.getByRole('button', { name: 'Restart 2 ensembles' }).click();
  await expect(page.locator('#state')).toHaveText('Waiting to start');
  await page.getByRole('button', { name: 'Withdraw' }).click();
  await expect(page.locator('#state')).toHaveText('Withdrawn');
  await expect(items).toHaveText([/Not started/, /Not started/]);
});

test('the canary of a selection is healthy, unless the user reorders the list', async ({ page }) => {
  const [atRisk, healthy] = ['beta/inventory/zk-inventory', 'beta/payments/zk-payments'];
  await page.goto('/');
  for (const name of [atRisk, healthy]) await page.getByRole('checkbox', { name }).check();
  await page.getByRole('button', { name: 'Change selected' }).click();
  await expect(page.locator('#e')).toHaveValue(`${healthy}\n${atRisk}`);
  await page.fill('#e', `${atRisk}\n${healthy}`);
  await page.fill('#concurrency', '11');
  await page.getByRole('button', { name: 'Review plan' }).click();
  await expect(page.locator('#concurrency')).toHaveAttribute('aria-invalid', 'true');
  await expect(page.locator('#e')).toHaveValue(`${atRisk}\n${healthy}`);
});
