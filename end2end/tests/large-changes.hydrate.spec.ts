// Changes to znodes that run as operations. REST judges the results.
import { expect, hydrated, test, type Page } from '../support/story.ts';

const orders = '/ensembles/alpha/orders/zk-orders';
const ZNODES = 9_000;
const slow = { timeout: 120_000 };

const status = async (page: Page, path: string) => (await page.request.get(`/api/v1${orders}/znode`, { params: { path } })).status();

/** Presses a form's button. The form waits up to 10 s, and then leads to the operation instead of the znode. */
async function submit(page: Page, name: string): Promise<void> {
  const form = page.url();
  await page.getByRole('button', { name, exact: true }).click(slow);
  await expect(page).not.toHaveURL(form, slow);
  await expect(page).toHaveURL(/\/operations\/[^/?]+$|\/znodes(\?path=[^&]*)?$/);
}

/** Opens the newest operation, waits for its end, and returns its URL. */
async function awaitNewestOperation(page: Page): Promise<string> {
  await page.goto('/operations');
  await hydrated(page);
  await page.getByRole('main').locator('tbody a.go').first().click();
  await expect(page).toHaveURL(/\/operations\/[^/?]+$/);
  await expect(page.locator('.operation-page')).toContainText(/(\d) of \1 done/, slow);
  return page.url();
}

/** Deletes the tree, and returns the URL of the operation, which stays open in the page. */
async function deleteAll(page: Page, root: string): Promise<string> {
  await page.goto(`${orders}/znodes/delete?path=${root}`);
  await hydrated(page);
  await page.getByLabel('Delete all 9,000 znodes').check(slow);
  await page.getByLabel('Reason').fill('a story');
  await submit(page, 'Delete');
  const operation = await awaitNewestOperation(page);
  await expect.poll(() => status(page, root), slow).toBe(404);
  return operation;
}

test('9,000 znodes are imported, deleted, and brought back from the page of the operation', async ({ page }) => {
  test.setTimeout(600_000);
  const [main, root] = [page.getByRole('main'), `/bulk-${String(Date.now())}`];
  const child = (n: number) => `${root}/n${String(n).padStart(4, '0')}`;
  const text = 'x'.repeat(300);
  const znodes = Array.from({ length: ZNODES }, (_, n) => ({ path: n === 0 ? root : child(n), text }));
  const last = child(ZNODES - 1);

  await page.goto(`${orders}/znodes/import`);
  await hydrated(page);
  await page.locator('#file').setInputFiles({ name: 'znodes.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(znodes)) });
  await page.getByRole('button', { name: 'Check' }).click();
  await expect(main).toContainText('9,000 znodes to create', slow);
  await hydrated(page);
  await page.getByLabel('Reason').fill('a story');
  await submit(page, 'Import 9,000 znodes');
  await awaitNewestOperation(page);
  expect(await status(page, last)).toBe(200);

  const deletion = await deleteAll(page, root);
  await submit(page, 'Undo');
  expect(await awaitNewestOperation(page), 'the undo is an operation of its own').not.toBe(deletion);
  expect(await status(page, last)).toBe(200);
  await page.goto(`${orders}/znodes?path=${last}`);
  await expect(main).toContainText(text);

  await page.goto(deletion);
  await expect(main).toContainText('This change has been undone.');
  await expect(main.getByRole('button', { name: 'Undo' })).toHaveCount(0);

  await deleteAll(page, root);
});
