import { expect, test } from '../support/story.ts';

const orders = '/ensembles/alpha/orders/zk-orders/znodes';

test('a broker is shown with its data as JSON, its stat and the session that holds it', async ({ page }) => {
  await page.goto(`${orders}?path=/brokers/ids`);
  await page.locator('nav.tree a[href*="ids%2F"]').first().click();
  await expect(page).toHaveURL(/ids(%2F|\/)\d+$/);
  await expect(page.getByRole('main')).toContainText('ephemeral');
  await expect(page.getByRole('main')).toContainText('"endpoints"');
  await expect(page.getByRole('main')).toContainText(/Session\s*0x[0-9a-f]+/);
});

test('a path that is gone or malformed says so', async ({ page }) => {
  expect((await page.goto(`${orders}?path=/no/such`))?.status()).toBe(404);
  expect((await page.goto(`${orders}?path=/no//such`))?.status()).toBe(422);
});

test('a znode with 20,000 children opens on its first page and pages on', async ({ page, javaScriptEnabled }) => {
  await page.goto('/ensembles/alpha/search/zk-search/znodes?path=/collections/catalog/terms');
  // With scripts the tree scrolls, and only the table has pages.
  const list = javaScriptEnabled ? page.getByRole('region', { name: 'Children' }) : page.locator('nav.tree');
  await expect(list).toContainText('of 20,000');
  await expect(list).toContainText('core_node00000');
  expect(await list.locator('li, tr').count()).toBeLessThan(1_500);
  await list.getByRole('link', { name: /^Next/ }).click();
  await expect(list).not.toContainText('core_node00000');
  await expect(list).toContainText('of 20,000');
});

test('a znode is created, edited against somebody else, undone and deleted', async ({ page, context }) => {
  const path = `/story-${Date.now()}`;
  const save = async (on: typeof page, data: string) => {
    await on.getByLabel('Data', { exact: true }).fill(data);
    await on.getByLabel('Reason').fill('a story');
    await on.getByRole('button', { name: /^(Create|Save)$/ }).click();
  };
  await page.goto(`${orders}/create?path=/`);
  await page.getByLabel('Name').fill(path.slice(1));
  await save(page, 'a=1\nb=2\nc=3\nd=4');
  await expect(page.getByRole('main')).toContainText('Created');

  await page.goto(`${orders}/write?path=${path}`);
  const other = await context.newPage();
  await other.goto(`${orders}/write?path=${path}`);
  await save(other, 'a=9\nb=2\nc=3\nd=4');
  await expect(other).toHaveURL(/znodes\?path/);
  await save(page, 'a=1\nb=2\nc=3\nd=7');
  await expect(page.getByRole('main')).toContainText('version 1 was written while you were editing');
  await page.getByRole('button', { name: 'Save both changes' }).click();
  await expect(page.locator('pre')).toHaveText('a=9\nb=2\nc=3\nd=7');

  await page.getByRole('button', { name: 'Undo' }).first().click();
  await expect(page.locator('pre')).toHaveText('a=9\nb=2\nc=3\nd=4');
  await page.goto(`${orders}/delete?path=${path}`);
  await page.getByLabel('Reason').fill('a story');
  await page.getByRole('button', { name: 'Delete' }).click();
  await expect(page.getByRole('main')).toContainText(`Deleted ${path}`);
});

test('a search finds names and data, and a broker leads to the client behind it', async ({ page }) => {
  await page.goto(`${orders}?path=partitions`);
  await expect(page).toHaveURL(/find\?text=partitions/);
  await expect(page.locator('mark').first()).toHaveText('partitions');
  await page.goto(`${orders.replace('znodes', 'clients')}?open=*`);
  await expect(page.getByRole('table', { name: 'Clients by workload' })).toContainText(/\d znode/);
});

test('a file is checked before it is imported, and a quota counts what came', async ({ page }) => {
  const [main, path] = [page.getByRole('main'), `/import-${Date.now()}`];
  const lines = [path, `${path}/a`].map(path => JSON.stringify({ path, text: 'imported' })).join('\n');
  await page.goto(`${orders}/import`);
  await page.locator('#file').setInputFiles({ name: 'znodes.jsonl', mimeType: 'text/plain', buffer: Buffer.from(lines) });
  await page.getByRole('button', { name: 'Check' }).click();
  await expect(main).toContainText('2 znodes to create');
  // Neither a mistake nor a reload loses the file.
  await page.getByLabel('Import to').fill('no-slash');
  await page.getByRole('button', { name: 'Check' }).click();
  await expect(main.getByRole('alert')).toBeVisible();
  await page.reload();
  await expect(page.getByLabel('Import to')).toHaveValue('no-slash');
  await page.getByLabel('Import to').fill('');
  await page.getByRole('button', { name: 'Check' }).click();
  await expect(main).toContainText('2 znodes to create');
  await page.getByLabel('Reason').fill('a story');
  await page.getByRole('button', { name: 'Import 2 znodes' }).click();
  await expect(page.locator('pre')).toHaveText('imported');

  await page.goto(`${orders}/quota?path=${path}`);
  await page.getByLabel('Warn above this many znodes').fill('1');
  await page.getByLabel('Reason').fill('a story');
  await page.getByRole('button', { name: 'Save quota' }).click();
  await expect(main).toContainText('2, warns above 1');
});

test('a path pasted from a log opens, and its bookmark leads back to it', async ({ page }) => {
  await page.goto(orders);
  const field = page.locator('.find input[name=path]');
  await field.fill('KeeperErrorCode = NoAuth for /cluster/id');
  await field.press('Enter');
  await expect(page.locator('#znode')).toHaveText('/cluster/id');
  await page.getByRole('button', { name: 'Bookmark this znode' }).click();
  const bookmark = page.getByRole('form', { name: 'Bookmarks' }).getByRole('link', { name: '/cluster/id' });
  await expect(bookmark).toBeVisible();
  await page.goto(orders);
  await bookmark.click();
  await expect(page.locator('#znode')).toHaveText('/cluster/id');
  await page.getByRole('button', { name: 'Remove bookmark /cluster/id' }).click();
  await expect(bookmark).toHaveCount(0);
});

test('the treemap leads to the branch that holds the most', async ({ page }) => {
  await page.goto('/ensembles/alpha/search/zk-search/znodes');
  await page.getByRole('link', { name: 'Usage' }).click();
  for (const path of ['/collections', '/collections/catalog']) {
    const largest = page.locator('.treemap a').first();
    await expect(largest).toContainText(path.split('/').at(-1)!, { timeout: 30_000 });
    await largest.click();
    await expect(page.locator('.page-title')).toHaveText(`Usage of ${path}`, { timeout: 30_000 });
  }
  await expect(page.getByRole('row', { name: /^terms/ })).toContainText('20,000', { timeout: 30_000 });
});
