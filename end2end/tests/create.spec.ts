import { expect, more, test } from '../support/story.ts';

test('everything that is wrong with a form is said at its field, and nothing typed is lost', async ({ page }) => {
  await page.goto('/create');
  await page.locator('#advanced > summary').click();
  await page.selectOption('#cluster', 'beta');
  await page.fill('#namespace', 'shop');
  await page.fill('#name', 'Zk_Shop');
  await page.fill('#heap_mb', '4096');
  await page.selectOption('#volumes', 'ephemeral');
  await page.getByRole('button', { name: 'Review' }).click();
  await expect(page.locator('#name')).toHaveValue('Zk_Shop');
  await expect(page.locator('#name')).toHaveAttribute('aria-invalid', 'true');
  await expect(page.locator('#heap_mb')).toHaveAttribute('aria-invalid', 'true');
  await expect(page.locator('#namespace')).toHaveValue('shop');
  await expect(page.locator('#volumes')).toHaveValue('ephemeral');
  await expect(page.locator('#volumes')).toHaveAttribute('aria-invalid', 'true');
});

test('data that goes with the ensemble is warned of before it is made', async ({ page }) => {
  await page.goto('/create');
  await page.locator('#advanced > summary').click();
  await page.selectOption('#cluster', 'beta');
  await page.fill('#namespace', 'shop');
  await page.fill('#name', 'zk-brief');
  await page.selectOption('#volumes', 'delete');
  await page.getByRole('button', { name: 'Review' }).click();
  await expect(page.getByRole('main')).toContainText('Its volumes will be deleted with the ensemble.');
  await expect(page.getByRole('main')).toContainText('whenDeleted: Delete');
  await page.getByRole('link', { name: 'Back', exact: true }).click();
  await expect(page.locator('#volumes')).toHaveValue('delete');
});

test('a preset and a name lead to the review, and a custom size starts from the preset', async ({ page }) => {
  await page.goto('/create');
  await expect(page.locator('#driver')).toBeHidden();
  await page.getByRole('radio', { name: 'Production' }).check();
  await expect(page.getByText('3 × 4Gi')).toBeVisible();
  await page.fill('#name', 'zk-preset');
  await page.locator('#name').press('Enter');
  await expect(page.locator('#namespace')).toHaveAttribute('aria-invalid', 'true');
  await expect(page.locator('#name')).toHaveValue('zk-preset');
  await expect(page.getByRole('radio', { name: 'Production' })).toBeChecked();
  await page.selectOption('#cluster', 'beta');
  await page.fill('#namespace', 'shop');
  await page.getByRole('button', { name: 'Review' }).click();
  await expect(page.getByRole('main')).toContainText('storage: 50Gi');

  await page.getByRole('link', { name: 'Back', exact: true }).click();
  // The preset's features stay chosen under another size, so they are shown.
  await expect(page.locator('#tls')).toBeVisible();
  await expect(page.locator('#tls')).toHaveValue('menagerie');
  await expect(page.locator('#memory')).toBeHidden();
  await page.getByRole('radio', { name: 'Custom' }).check();
  await expect(page.locator('#memory')).toBeVisible();
  await expect(page.locator('#memory')).toHaveValue('4Gi');
  await expect(page.locator('input[name=members][value="3"]')).toBeChecked();
});

test('an ensemble is reviewed, asked for, followed until it serves, and deleted again by its name', async ({ page }, info) => {
  test.skip(info.project.name === 'with scripts', 'made once; every page of it is read with scripts elsewhere');
  await page.goto('/create');
  await page.locator('#advanced > summary').click();
  await page.selectOption('#cluster', 'beta');
  await page.fill('#namespace', 'shop');
  const name = `zk-shop-${Date.now().toString(36)}`;
  await page.fill('#name', name);
  await page.check('input[name=members][value="1"]');
  await page.getByRole('button', { name: 'Review' }).click();
  await expect(page.getByRole('main')).toContainText('StatefulSet');
  await page.fill('#reason', 'CHG-7: a small one for the shop');
  await page.getByRole('button', { name: 'Create ensemble' }).click();
  await expect(page).toHaveURL(/\/operations\/[0-9a-f-]+$/);
  await expect(page.locator('h1')).toContainText(name);
  await expect(async () => {
    await page.reload();
    await expect(page.getByRole('main')).toContainText('Done: 3 steps', { timeout: 1_000 });
  }).toPass({ timeout: 110_000, intervals: [2_000] });
  await expect(page.getByRole('group', { name: 'Connect string' })).toContainText('.shop.svc:2181');
  await page.goto('/audit?action=create');
  await expect(page.getByRole('main')).toContainText('CHG-7');

  await page.goto(`/ensembles/beta/shop/${name}`);
  await more(page);
  await page.getByRole('link', { name: 'Delete' }).click();
  await expect(page.getByRole('main')).toContainText('will be kept');
  await page.getByRole('link', { name: 'Delete the volumes as well' }).click();
  await expect(page.getByRole('main')).toContainText('All data is lost');
  await page.fill('#reason', 'CHG-8: the shop is closed');
  await page.fill('#typed', 'zk-shop');
  await page.getByRole('button', { name: 'Delete the ensemble and its data' }).click();
  await expect(page.getByRole('main')).toContainText('The name does not match.');
  await expect(page.locator('#reason')).toHaveValue('CHG-8: the shop is closed');
  await page.fill('#typed', name);
  await page.getByRole('button', { name: 'Delete the ensemble and its data' }).click();
  await expect(page).toHaveURL(/\/operations\/[0-9a-f-]+$/);
  await expect(async () => {
    await page.reload();
    await expect(page.getByRole('main')).toContainText('Done: 3 steps', { timeout: 1_000 });
  }).toPass({ timeout: 60_000, intervals: [2_000] });
  expect((await page.goto(`/ensembles/beta/shop/${name}`))?.status()).toBe(404);
});
