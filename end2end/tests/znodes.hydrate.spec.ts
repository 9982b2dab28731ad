// The znode explorer. REST plays the other client, and judges the results.
import { serious } from '../support/accessible.ts';
import { expect, test, type Page } from '../support/story.ts';

const orders = '/ensembles/alpha/orders/zk-orders';

const row = (page: Page, path: string) => page.locator(`[role=treeitem][data-path="${path}"]`);
const cursor = (page: Page) => page.locator('[role=treeitem].cursor');
const table = (page: Page) => page.getByRole('table', { name: 'Children' });
const status = async (page: Page, path: string) => (await page.request.get(`/api/v1${orders}/znode`, { params: { path } })).status();

async function change(page: Page, action: string, body: Record<string, string | number>): Promise<void> {
  await expect(await page.request.post(`/api/v1${orders}/znode/${action}`, { data: { ...body, reason: 'a story' } })).toBeOK();
}

/** Creates a parent with these descendants, opens it, and returns its path. */
async function openNew(page: Page, names: string[]): Promise<string> {
  const root = `/explorer-${Date.now()}`;
  for (const path of [root, ...names.map((name) => `${root}/${name}`)]) await change(page, 'create', { path, text: 'first' });
  await page.goto(`${orders}/znodes?path=${root}`);
  await expect(cursor(page)).toHaveAttribute('data-path', root);
  return root;
}

async function press(page: Page, ...keys: string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key);
}

test('branches stay open, a selection takes one request, and Back works', async ({ page }) => {
  const odd = 'a&b=[0] %2F+中';
  const root = await openNew(page, [odd, `${odd}/x`, 'b', 'b/y']);
  await row(page, `${root}/${odd}`).locator('.ch').click();
  await expect(row(page, `${root}/${odd}/x`)).toBeVisible();
  await expect(page.locator('#znode')).toHaveText(root);

  const requests: string[] = [];
  const periodic = /is_refresh\]=true|list_znode_branches/;
  page.on('request', (request) => periodic.test(decodeURIComponent(request.url())) || requests.push(new URL(request.url()).pathname));
  await row(page, `${root}/b`).click();
  await expect(page.locator('#znode')).toHaveText(`${root}/b`);
  expect(await row(page, `${root}/b/y`).count(), 'the children come with the selection').toBe(1);
  expect(requests.filter((path) => /^\/(ui|events|ensembles)\//.test(path))).toEqual(['/ui/get_znode']);

  await row(page, `${root}/${odd}/x`).click();
  await expect(page.locator('#znode')).toHaveText(`${root}/${odd}/x`);
  expect(new URL(page.url()).searchParams.get('path')).toBe(`${root}/${odd}/x`);
  await page.goBack();
  await expect(page.locator('#znode')).toHaveText(`${root}/b`);
  await expect(row(page, `${root}/b`)).toHaveAttribute('aria-selected', 'true');
  await expect(row(page, `${root}/${odd}`)).toHaveAttribute('aria-expanded', 'true');
});

test('znodes are found, selected and deleted by keyboard alone', async ({ page }) => {
  const root = await openNew(page, ['east', 'east/one', 'west', 'wet', 'zone']);
  const tree = page.getByRole('tree');
  await press(page, 't');
  await expect(tree).toBeFocused();
  await press(page, '/', 'Tab', 'Tab', 'Tab');
  await expect(tree).toBeFocused();
  // Outside the tree, e starts editing.
  await press(page, 'e', 'ArrowRight');
  await expect(row(page, `${root}/east/one`)).toBeVisible();
  await press(page, 'ArrowRight', 'Enter');
  await expect(page.locator('#znode')).toHaveText(`${root}/east/one`);
  await press(page, 'ArrowLeft', 'ArrowLeft', 'ArrowDown');
  await expect(tree).toHaveAttribute('aria-activedescendant', (await row(page, `${root}/west`).getAttribute('id'))!);

  await press(page, 'Shift+F10');
  await expect(page.getByRole('menuitem').first()).toBeFocused();
  expect(await serious(page)).toEqual([]);
  await press(page, 'ArrowUp');
  await expect(page.getByRole('menuitem').last()).toBeFocused();
  await press(page, 'Escape', 'F2');
  const dialog = page.getByRole('dialog');
  await expect(dialog).toContainText(`${root}/west`);
  await press(page, 'Escape');
  await expect(tree).toBeFocused();

  await press(page, 'Shift+ArrowDown');
  await expect(page.getByRole('treeitem', { selected: true })).toHaveText(['west', 'wet']);
  await press(page, 'Delete');
  await dialog.locator('[name=below]').press('Space');
  await dialog.getByLabel('Reason').pressSequentially('a story');
  await dialog.getByRole('button', { name: /^Delete/ }).press('Enter');
  await expect(page.locator(`[data-path^="${root}/we"]`)).toHaveCount(0);
  await expect(tree).toBeFocused();
  expect(await Promise.all(['east', 'west', 'wet', 'zone'].map((name) => status(page, `${root}/${name}`)))).toEqual([200, 404, 404, 200]);
});

test('any of 20,000 children is reached by scrolling or typing, with few rows on the page', async ({ page }) => {
  const terms = '/collections/catalog/terms';
  await page.goto(`/ensembles/alpha/search/zk-search/znodes?path=${terms}/core_node15007`);
  const tree = page.getByRole('tree');
  await expect(row(page, `${terms}/core_node15007`)).toBeInViewport();
  await expect(cursor(page)).toHaveAttribute('aria-posinset', '15008');
  await expect(cursor(page)).toHaveAttribute('aria-setsize', '20000');
  await tree.evaluate((element) => element.scrollBy(0, -10_000 * 28));
  await row(page, `${terms}/core_node05007`).click();
  await expect(page.locator('#znode')).toHaveText(`${terms}/core_node05007`);
  expect(await page.getByRole('treeitem').count()).toBeLessThan(100);

  await page.keyboard.type('core_node19876');
  await expect(cursor(page)).toHaveText('core_node19876');
  await expect(cursor(page)).toBeInViewport();
  await press(page, 'ArrowLeft', 'Enter');
  const heading = table(page).getByRole('link', { name: 'Name' });
  await heading.press('Enter');
  await expect(table(page).getByRole('rowheader').first()).toHaveText('core_node19999');
  await expect(heading).toBeFocused();
  await tree.press('End');
  await expect(cursor(page)).toHaveAttribute('data-path', '/zookeeper');
  await tree.press('Home');
  await expect(row(page, '/')).toBeInViewport();
});

test('changes by another client appear without moving a row or touching a field', async ({ page }) => {
  const root = await openNew(page, ['m', 'n']);
  const filter = page.getByLabel('Filter by prefix');
  await filter.fill('half a wo');
  const read = row(page, `${root}/n`);
  await read.hover();
  const place = await read.boundingBox();
  await change(page, 'create', { path: `${root}/a`, text: '' });
  for (const path of [root, `${root}/n`]) await change(page, 'write', { path, version: 0, text: 'second' });

  await expect(row(page, `${root}/a`)).toBeVisible();
  await expect(read).toContainText('changed');
  await expect(page.locator('pre')).toHaveText('second');
  await expect(table(page).getByRole('row', { name: /^n / })).toContainText('6 bytes');
  expect(await read.boundingBox(), 'nothing jumps').toEqual(place);
  await expect(filter).toHaveValue('half a wo');
  await expect(filter).toBeFocused();
  await read.click();
  await expect(read).not.toContainText('changed');
});

test('a deleted znode keeps its data and the tree, and offers its parent', async ({ page }) => {
  const root = await openNew(page, ['gone', 'kept']);
  await row(page, `${root}/gone`).click();
  await expect(page.locator('#znode')).toHaveText(`${root}/gone`);
  await change(page, 'delete', { path: `${root}/gone`, version: 0 });
  await expect(page.getByRole('main')).toContainText('This znode was deleted.');
  await expect(row(page, `${root}/gone`)).toHaveCount(0);
  await expect(page.locator('pre')).toHaveText('first');

  expect((await page.reload())?.status()).toBe(404);
  await expect(row(page, `${root}/kept`)).toBeVisible();
  await page.getByRole('link', { name: 'Open its parent' }).click();
  await expect(page.locator('#znode')).toHaveText(root);
});

test('Delete spares the znode that takes the place of a vanished one', async ({ page }) => {
  const root = await openNew(page, ['holder', 'next', 'third']);
  await row(page, `${root}/holder`).click();
  await change(page, 'delete', { path: `${root}/holder`, version: 0 });
  await expect(page.getByText('That row is gone.')).toBeVisible();
  const preview = page.waitForRequest(/get_znode_change/);
  await press(page, 'Delete', 'ArrowDown', 'Delete');
  expect(decodeURIComponent((await preview).url())).toContain(`${root}/third`);
});

test('the menu leads to the page that deletes children', async ({ page }) => {
  const root = await openNew(page, ['a']);
  await row(page, root).click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Delete children' }).click();
  await expect(page).toHaveURL(/\/znodes\/clear\?/);
  await expect(page.getByLabel(`Type “${root.slice(1)}” to confirm`)).toBeVisible();
});

test('a focused Undo stays with its change when another arrives', async ({ page }) => {
  const root = await openNew(page, []);
  const undo = page.locator('[data-undo]').first();
  const number = (await undo.getAttribute('data-undo'))!;
  await undo.getByRole('button').focus();
  await change(page, 'write', { path: root, version: 0, text: 'second' });
  await expect(page.locator('pre')).toHaveText('second');
  await expect(undo).toHaveAttribute('data-undo', number);
  await page.getByRole('tree').focus();
  await expect(undo).not.toHaveAttribute('data-undo', number);
});

test('a bookmark is saved without closing other branches', async ({ page }) => {
  const root = await openNew(page, ['a', 'a/x', 'b&c+d']);
  const path = `${root}/b&c+d`;
  await row(page, `${root}/a`).locator('.ch').click();
  await row(page, path).click();
  await expect(page.locator('#znode')).toHaveText(path);
  await page.getByRole('button', { name: 'Bookmark this znode' }).click();
  const remove = page.getByRole('button', { name: `Remove bookmark ${path}` });
  await expect(remove).toBeVisible();
  await expect(row(page, `${root}/a/x`)).toBeVisible();
  await page.reload();
  await remove.click();
  await expect(remove).toHaveCount(0);
});
