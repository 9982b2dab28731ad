import { serious } from '../support/accessible.ts';
import { expect, hydrated, test } from '../support/story.ts';

test('a restore is rehearsed into a new ensemble, and the page follows it to its result', { tag: '@long' }, async ({ page }) => {
  test.setTimeout(300_000);
  const [backups, name, main] = ['/ensembles/alpha/orders/zk-orders/backups', `zk-drill-${Date.now().toString(36)}`, page.getByRole('main')];
  const shows = (text: string) =>
    expect(async () => {
      await page.goto(backups);
      const restore = main.getByRole('link', { name: 'Restore…' });
      await expect(restore).toBeVisible({ timeout: 1_000 });
      await restore.click({ timeout: 15_000 });
      await expect(page.locator('#choose')).toBeVisible();
      expect(await main.textContent()).toContain(text);
    }).toPass({ timeout: 150_000, intervals: [3_000] });
  await shows('Create an ensemble');
  await main.getByRole('link', { name: 'Create an ensemble' }).click();
  await expect(page.locator('#namespace')).toHaveValue('orders');
  // The policy of the Orders team would ask for a second person, for this size and for the deletion.
  await page.goto('/create');
  await page.selectOption('#cluster', 'beta');
  await page.fill('#namespace', 'shop');
  await page.fill('#name', name);
  await page.locator('#advanced > summary').click();
  await page.check('input[name=members][value="1"]');
  await page.getByRole('button', { name: 'Review' }).click();
  await page.fill('#reason', 'CHG-20: a rehearsal');
  await page.getByRole('button', { name: 'Create ensemble' }).click();
  await expect(main).toContainText('Done: 3 steps', { timeout: 150_000 });

  await shows(name);
  await hydrated(page);
  await page.getByLabel('Into').selectOption(`beta/shop/${name}`);
  await page.getByRole('button', { name: 'Preview' }).click();
  await page.getByLabel('Reason').fill('CHG-20: a rehearsal');
  await page.getByRole('button', { name: 'Restore and compare' }).click();
  const restore = main.getByRole('listitem').filter({ hasText: name });
  await expect(restore).toContainText(/Identical to the backup: [\d,]{3,} znodes/, { timeout: 60_000 });
  await expect(restore).toContainText(/restart the clients with this address: \S+:2181/);
  expect(await serious(page)).toEqual([]);

  await page.goto(`/ensembles/beta/shop/${name}/delete?volumes=delete`);
  await page.fill('#reason', 'CHG-20: it went well');
  await page.fill('#typed', name);
  await main.getByRole('button', { name: /^Delete/ }).click();
  await expect(main).toContainText(/Done: \d steps?/, { timeout: 120_000 });
});
