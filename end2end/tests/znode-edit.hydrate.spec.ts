// Editing in place, and the dialogs over the tree. An independent ZooKeeper client makes the concurrent changes and reads the results.
import { randomUUID } from 'node:crypto';
import { serious } from '../support/accessible.ts';
import { expect, hydrated, test, type Page } from '../support/story.ts';
import { ZooKeeper } from '../support/zookeeper.ts';

const scope = 'alpha/orders/zk-orders';
const znodes = `/ensembles/${scope}/znodes`;

let zk: ZooKeeper;
let root: string;

test.beforeEach(async () => {
  zk = await ZooKeeper.connect('orders', 'zk-orders');
  root = `/edit-${randomUUID().slice(0, 8)}`;
  await zk.create(root);
});

test.afterEach(() => zk.delete(root).finally(() => zk.close()));

test.use({ tolerates: /status of 40[149]|status of 422/ });

const editor = (page: Page) => page.locator('znode-editor').getByRole('textbox', { name: 'Data' });
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const toast = (page: Page) => page.locator('.znode-toast');
const row = (page: Page, name: string) => page.getByRole('treeitem', { name });

async function open(page: Page, children: Record<string, string>): Promise<void> {
  for (const [name, data] of Object.entries(children)) await zk.create(`${root}/${name}`, data);
  await page.goto(`${znodes}?path=${root}`);
  await hydrated(page);
}

async function select(page: Page, name: string): Promise<void> {
  await row(page, name).click();
  await expect(page.locator('#znode')).toContainText(name);
}

async function append(page: Page, name: string, text: string): Promise<void> {
  await select(page, name);
  await page.getByRole('link', { name: 'Edit', exact: true }).click();
  await expect(editor(page)).toBeFocused();
  await page.keyboard.press('Control+End');
  await page.keyboard.type(text);
}

async function confirm(page: Page, name: string): Promise<void> {
  await page.getByRole('dialog').getByLabel('Reason').fill('a story');
  await page.getByRole('dialog').getByRole('button', { name, exact: true }).click();
}

async function save(page: Page, name = 'Save'): Promise<void> {
  await button(page, 'Review changes').click();
  await confirm(page, name);
}

test('an edit keeps every byte that it does not touch', async ({ page }) => {
  const samples = { crlf: 'a\r\nb\r\n', mixed: '\na\r\nb\nc\r', marked: '\ufeffa ', binary: 'a\0b', large: 'a line\n'.repeat(40_000) };
  await open(page, samples);
  for (const [name, data] of Object.entries(samples)) {
    await append(page, name, name === 'binary' ? '6a' : 'j');
    await save(page);
    await expect(toast(page)).toContainText(`Saved ${root}/${name}`);
    expect(await zk.read(`${root}/${name}`), name).toBe(`${data}j`);
  }
});

test('an error is marked, Format changes no value, and the toast undoes the save', async ({ page }) => {
  const data = '{"2":12345678901234567890,"1":1.0e3}';
  await open(page, { limits: data });
  await expect(page.locator('script[src$="editor.js"]')).toHaveCount(0);
  await append(page, 'limits', ',');
  await expect(page.locator('znode-editor').getByRole('status')).toHaveText('Line 1, column 37: Syntax error');
  await save(page);
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText('Invalid JSON');
  await expect(page.locator('znode-diff .cm-changedText')).toHaveText(',');
  expect(await serious(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await editor(page).press('Control+z');
  await button(page, 'Format').click();
  await page.keyboard.press('Control+s');
  await confirm(page, 'Save');
  await expect(toast(page)).toContainText('Saved');
  expect(await zk.read(`${root}/limits`)).toBe('{\n  "2": 12345678901234567890,\n  "1": 1.0e3\n}');
  await toast(page).getByRole('button', { name: 'Undo' }).click();
  await expect.poll(() => zk.read(`${root}/limits`)).toBe(data);
});

test('XML is checked past its inline DTD, up to a second root', async ({ page }) => {
  await open(page, { schema: '<!DOCTYPE a [<!ELEMENT a ANY><!ENTITY b "c">]>\n<a>&b;😀</a>\n' });
  await append(page, 'schema', '<d/>');
  await expect(page.locator('znode-editor').getByRole('status')).toHaveText('Line 3, column 1: Syntax error');
});

test('typed text survives another selection and two conflicts', async ({ page }) => {
  const path = `${root}/mine`;
  await open(page, { mine: 'a=1\nb=2\nc=3\nd=4', neighbour: '' });
  await append(page, 'mine', '7');
  await select(page, 'neighbour');
  await page.locator('.znode-drafts').getByRole('link', { name: path }).click();
  await zk.write(path, 'a=8\nb=2\nc=3\nd=4');
  await save(page);
  await page.getByLabel('Save both changes').check();
  await zk.write(path, 'a=9\nb=2\nc=3\nd=4');
  await button(page, 'Save').click();
  await expect(page.getByRole('dialog')).toContainText('version 2 was written');
  await page.getByLabel('Save both changes').check();
  await button(page, 'Save').click();
  await expect.poll(() => zk.read(path)).toBe('a=9\nb=2\nc=3\nd=47');
});

test('typed text survives a deleted znode and a lost session', async ({ page, context }) => {
  await open(page, { mine: 'old' });
  await append(page, 'mine', ' and new');
  await zk.delete(`${root}/mine`);
  const cookies = await context.cookies();
  await context.clearCookies();
  await button(page, 'Review changes').click();
  await expect(page.getByRole('dialog')).toContainText('Your input is kept');
  await context.addCookies(cookies);
  await page.getByRole('dialog').locator('button.primary').click();
  await expect(page.getByRole('dialog')).toContainText('deleted while you were editing');
  await confirm(page, 'Create');
  await expect.poll(() => zk.read(`${root}/mine`)).toBe('old and new');
});

test('F2 renames, and Undo selects the restored znode', async ({ page }) => {
  await open(page, { before: '1', 'before/child': '3', taken: '2' });
  await select(page, 'before');
  await page.keyboard.press('F2');
  await expect(page.getByLabel('New path')).toBeFocused();
  await page.keyboard.type('taken');
  await confirm(page, 'Move');
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText(`${root}/taken already exists`);
  await page.getByLabel('New path').fill(`${root}/after`);
  await page.keyboard.press('Enter');
  await expect(page.locator('#znode')).toHaveText(`${root}/after`);
  await toast(page).getByRole('button', { name: 'Undo' }).click();
  await expect(page.locator('#znode')).toHaveText(`${root}/before`);
  expect(new URL(page.url()).searchParams.get('path')).toBe(`${root}/before`);
  expect(await Promise.all(['before', 'before/child', 'after'].map((name) => zk.read(`${root}/${name}`)))).toEqual(['1', '3', undefined]);
});

test('a selection is deleted after its count is confirmed, and one Undo restores it', async ({ page }) => {
  const all = () => Promise.all(['first', 'second/child', 'third'].map((name) => zk.read(`${root}/${name}`)));
  await open(page, { first: '1', second: '', 'second/child': '2', third: '3' });
  await select(page, 'first');
  await row(page, 'second').click({ modifiers: ['Control'] });
  await page.keyboard.press('Delete');
  await page.getByLabel('Delete all 3 znodes').check();
  await confirm(page, 'Delete');
  await expect.poll(all).toEqual([undefined, undefined, '3']);
  await toast(page).getByRole('button', { name: 'Undo' }).click();
  await expect.poll(all).toEqual(['1', '2', '3']);
});

test('a deletion far down a branch keeps the place in the tree', async ({ page }) => {
  await Promise.all(Array.from({ length: 80 }, (_, index) => zk.create(`${root}/task-${index + 10}`)));
  await page.goto(`${znodes}?path=${root}/task-70`);
  await select(page, 'task-70');
  await page.keyboard.press('Delete');
  await confirm(page, 'Delete');
  await expect(page.locator('#znode')).toHaveText(root);
  await expect(row(page, 'task-70')).toHaveCount(0);
  await expect(row(page, 'task-71')).toBeInViewport();
});

test('a refusal that would only repeat offers no other try', async ({ page }) => {
  await open(page, { gone: '' });
  await select(page, 'gone');
  await zk.delete(`${root}/gone`);
  await expect(page.getByRole('main')).toContainText('This znode was deleted.');
  await page.locator('header:has(#znode) summary').click();
  await page.getByRole('link', { name: 'Edit ACL' }).click();
  await expect(page.getByRole('dialog')).toContainText('not found');
  await expect(page.getByRole('dialog').getByRole('button')).toHaveText(['Cancel']);
});

test('an ACL dialog keeps its input, and shows the ACL that it would replace', async ({ page }) => {
  const path = `${root}/shared`;
  const dialog = page.getByRole('dialog');
  const [withoutWrite, withoutCreate] = [0b11101, 0b11011];
  await open(page, { shared: '' });
  await select(page, 'shared');
  await page.locator('header:has(#znode) summary').click();
  await page.locator('header:has(#znode)').getByRole('link', { name: 'Edit ACL' }).click();
  await dialog.getByLabel('write', { exact: true }).uncheck();
  await zk.setPermissions(path, withoutCreate);
  await confirm(page, 'Save ACL');
  await expect(dialog.getByRole('figure')).toContainText('world:anyone:drwa');
  await button(page, 'Save ACL').click();
  expect(await zk.permissions(path)).toEqual([withoutCreate]);
  await dialog.getByLabel('Continue despite').check();
  await button(page, 'Save ACL').click();
  await expect.poll(() => zk.permissions(path)).toEqual([withoutWrite]);
});

test('a deletion asks again after each concurrent change', async ({ page }) => {
  const path = `${root}/busy`;
  const dialog = page.getByRole('dialog');
  const accept = dialog.getByLabel('Continue despite');
  await open(page, { busy: 'old', 'busy/child': '' });
  await select(page, 'busy');
  await page.keyboard.press('Delete');
  await dialog.getByLabel('Delete all 2 znodes').check();
  await zk.write(path, 'new');
  await confirm(page, 'Delete');
  await accept.check();
  await zk.create(`${path}/late`);
  await dialog.locator('button.primary').click();
  await expect(dialog).toContainText('has 3 znodes now');
  await expect(accept).not.toBeChecked();
  await expect(dialog.getByLabel('Reason')).toHaveValue('a story');
  expect(await zk.read(path)).toBe('new');
  await accept.check();
  await dialog.locator('button.primary').click();
  await expect.poll(() => zk.read(path)).toBeUndefined();
});

test('a znode that is already gone does not block its selection', async ({ page }) => {
  await open(page, { first: '1', second: '2' });
  await select(page, 'first');
  await row(page, 'second').click({ modifiers: ['Control'] });
  await page.keyboard.press('Delete');
  await page.getByLabel('Delete all 2 znodes').check();
  await zk.delete(`${root}/first`);
  await confirm(page, 'Delete');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  expect(await zk.read(`${root}/second`)).toBeUndefined();
});

test('a save that needs approval becomes a request', async ({ page }) => {
  await zk.create(`${root}/guarded`, 'old');
  await page.goto(`/policies/edit?scope=${scope}`);
  await page.fill('#contact', '#platform');
  await page.selectOption('#znode_write', 'needs_approval');
  await page.locator('main form button.primary').click();
  await page.click('button[value=save]');
  await expect(page).toHaveURL(/\/policies\/show/);
  try {
    await open(page, {});
    await append(page, 'guarded', 'er');
    await save(page, 'Request approval');
    await toast(page).getByRole('link', { name: '1 request filed' }).click();
    await expect(page.locator('.diff .a')).toContainText('older');
    expect(await zk.read(`${root}/guarded`)).toBe('old');
  } finally {
    page.on('dialog', (dialog) => dialog.accept());
    await page.goto(`/policies/show?scope=${scope}`);
    await page.locator('details:has(form[action="/policies/delete"]) > summary').click();
    await page.click('form[action="/policies/delete"] button');
    await expect(page.locator('form[action="/policies/delete"]')).toHaveCount(0);
  }
});
