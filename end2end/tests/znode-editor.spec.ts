// Each form is reached by clicking, because with scripts a page that is navigated to is built differently from one that is loaded.
import type { Page } from '@playwright/test';
import { expect, hydrated, test } from '../support/story.ts';

const znodes = '/ensembles/alpha/orders/zk-orders/znodes';

/** With scripts, the same links open the editor and dialogs instead of pages. */
const hasScripts = (): boolean => test.info().project.use.javaScriptEnabled !== false;

async function submit(page: Page, button: string): Promise<void> {
  await page.getByLabel('Reason').fill('a story');
  await page.getByRole('button', { name: button, exact: true }).click();
}

async function choose(page: Page, action: string): Promise<void> {
  if (hasScripts()) await hydrated(page);
  const panel = page.locator('section:has(#znode)');
  if (!['Create child', 'Delete'].includes(action)) await panel.getByText('Znode tools').click();
  await panel.getByRole('link', { name: action, exact: true }).click();
}

async function create(page: Page, name: string, data: Buffer): Promise<void> {
  await choose(page, 'Create child');
  await page.getByRole('textbox', { name: 'Name', exact: true }).fill(name);
  await page.locator('#file').setInputFiles({ name: 'data', mimeType: 'application/octet-stream', buffer: data });
  await submit(page, 'Create');
  await expect(page.locator('#znode')).toContainText(name.trim());
}

async function bytes(page: Page, path: string): Promise<Buffer> {
  const answer = await page.request.get('/api/v1/ensembles/alpha/orders/zk-orders/znode/data', { params: { path } });
  expect(answer.status(), path).toBe(200);
  return answer.body();
}

// A dialog's refused change, and a refused upload, are logged as failed requests.
test.use({ tolerates: /status of (409|422)/ });

test('an unchanged save writes the same bytes, and children are deleted at once', async ({ page }) => {
  test.setTimeout(240_000);
  const parent = `editor-${Date.now()}`;
  await page.goto(znodes);
  await create(page, parent, Buffer.from(''));
  const samples = { 'number ': '2', markup: '\n&amp;</textarea><b>', mixed: 'a\r\nb\nc\r' };
  for (const [name, text] of Object.entries(samples)) {
    await create(page, name, Buffer.from(text));
    await page.getByRole('link', { name: 'Edit', exact: true }).click();
    if (hasScripts()) await page.getByRole('button', { name: 'Review changes' }).click();
    await submit(page, 'Save');
    await expect(page.getByRole('main')).toContainText('Edited');
    expect((await bytes(page, `/${parent}/${name}`)).toString()).toBe(text);
    await page.locator('nav.tree a', { hasText: parent }).first().click();
    await expect(page.locator('#znode')).toHaveText(`/${parent}`);
  }
  await expect(page.locator('nav.tree')).toContainText('number␣');

  await choose(page, 'Edit ACL');
  if (hasScripts()) {
    for (const name of ['write', 'create', 'delete', 'admin']) await page.getByRole('checkbox', { name, exact: true }).uncheck();
  } else {
    await page.getByLabel('ACL', { exact: true }).fill('world:anyone:r');
  }
  await submit(page, 'Save ACL');
  await expect(page.getByRole('main').getByRole('alert').first()).toContainText('may lock Menagerie out');
  await page.getByRole(hasScripts() ? 'button' : 'link', { name: 'Cancel' }).click();

  await choose(page, 'Delete children');
  await expect(page.getByRole('main')).toContainText('3 children left.');
  if (hasScripts()) {
    await hydrated(page);
    await page.getByLabel('Name pattern').fill('*');
    await expect(page.getByRole('button', { name: 'Delete 3 children' })).toBeDisabled();
    await submit(page, 'Preview');
  }
  await page.getByLabel('to confirm').fill(parent);
  await submit(page, 'Delete 3 children');
  await expect(page.locator('#znode')).toHaveText(`/${parent}`);
  await choose(page, 'Delete');
  await submit(page, 'Delete');
  await expect(page.getByRole('main')).toContainText(`Deleted /${parent}`);
});

test('copies and moves keep the bytes, and an ACL and a quota are saved as typed', async ({ page }) => {
  test.setTimeout(240_000);
  const parent = `copies-${Date.now()}`;
  const data = Buffer.from([0x0a, 0x00, 0xff, 0x0d, 0x0a, 0x20]);
  const shown = page.locator('#znode');
  await page.goto(znodes);
  await create(page, parent, Buffer.from(''));
  await create(page, 'blue ', data);

  for (const [action, button, to] of [['Copy', 'Copy', 'copy é'], ['Move or rename', 'Move', 'moved+&#']] as const) {
    await choose(page, action);
    await page.getByLabel('New path').fill(`/${parent}/${to}`);
    await submit(page, button);
    await expect(shown).toHaveText(`/${parent}/${to}`);
    expect(await bytes(page, `/${parent}/${to}`)).toEqual(data);
  }

  await choose(page, 'Edit ACL');
  if (hasScripts()) {
    await page.getByRole('button', { name: 'Add entry' }).click();
    const entry = page.getByRole('group', { name: 'Entry 2' });
    await expect(entry.getByLabel('Scheme')).toBeFocused();
    await entry.getByLabel('Scheme').selectOption('ip');
    await entry.getByRole('textbox').fill('10.0.0.0/8');
  } else {
    await page.getByLabel('ACL', { exact: true }).fill('world:anyone:cdrwa\nip:10.0.0.0/8:r');
  }
  await submit(page, 'Save ACL');
  await expect(shown).toBeVisible();
  await expect(page.getByRole('main')).toContainText('10.0.0.0/8');

  await page.locator('nav.tree a', { hasText: parent }).first().click();
  await expect(shown).toHaveText(`/${parent}`);
  for (const limit of ['77', '']) {
    await choose(page, 'Edit quota');
    await page.getByLabel('Warn above this many znodes').fill(limit);
    await submit(page, 'Save quota');
    await expect(shown).toBeVisible();
    await expect(page.getByRole('main').getByText('warns above 77')).toHaveCount(limit ? 1 : 0);
  }

  await create(page, 'other', Buffer.from('other'));
  await choose(page, 'Compare with');
  await page.getByLabel('Path there').fill(`/${parent}/blue `);
  await page.getByRole('button', { name: 'Compare', exact: true }).click();
  await page.getByRole('checkbox').first().check();
  await submit(page, 'Copy selected to');
  await expect.poll(async () => (await bytes(page, `/${parent}/blue `)).toString()).toBe('other');

  await page.goto(`${znodes}?path=/${parent}`);
  await choose(page, 'Delete');
  await page.getByLabel('Delete all 4 znodes').check();
  await submit(page, 'Delete');
  await expect(page.getByRole('main')).toContainText(`Deleted /${parent}`);
});

test('a gzipped export of another tool is imported, and a snapshot is refused', async ({ page }) => {
  const to = `/imported-${Date.now()}`;
  const check = async (sample: string): Promise<void> => {
    await page.locator('#file').setInputFiles(`../server/tests/samples/import/${sample}`);
    await page.getByLabel('Import to').fill(to);
    await page.getByRole('button', { name: 'Check' }).click();
  };
  await page.goto(znodes);
  await choose(page, 'Import');
  if (hasScripts()) await hydrated(page);
  await check('snapshot.a');
  await expect(page.getByRole('main')).toContainText('This is a ZooKeeper snapshot');
  await check('zoonavigator-export.gz');
  await submit(page, 'Import 3 znodes');
  await expect(page.locator('#znode')).toHaveText(to);
  expect((await bytes(page, `${to}/currency`)).toString()).toBe('EUR');
});
