import { resolve } from 'node:path';
import { serious } from '../support/accessible.ts';
import { expect, test } from '../support/story.ts';
import { ZooKeeper } from '../support/zookeeper.ts';

const backups = '/ensembles/beta/shop/zk-shop/backups';
const connect = () => ZooKeeper.connect('shop', 'zk-shop-client', process.env.MENAGERIE_NODE_BETA);

test('a deletion is found in the history, and undone by a restore to just before it', { tag: '@long' }, async ({ page, javaScriptEnabled }) => {
  test.setTimeout(600_000);
  const main = page.getByRole('main');
  const path = `/prices & 价格 ${Date.now().toString(36)}`;
  const data = '<b>1 < 2</b>';
  await expect(async () => {
    await page.goto(backups);
    await expect(page.getByRole('region', { name: 'Restorable to the second' })).toContainText('Shipping', { timeout: 1_000 });
  }).toPass({ timeout: 200_000, intervals: [3_000] });

  const before = await connect();
  await before.create(path, data);
  // A shorter pause would make both writes one series.
  await page.waitForTimeout(2_100);
  const time = new Date().toISOString().replace(/\.\d+/, '');
  await before.delete(path);
  before.close();

  await main.getByRole('link', { name: 'Znode history' }).first().click();
  await page.getByLabel('Path', { exact: true }).fill(path);
  await page.getByLabel('Time', { exact: true }).fill('');
  await main.getByRole('button', { name: 'Show' }).click();
  const deletion = main.getByRole('listitem').filter({ hasText: /^Deleted by / });
  await expect(async () => {
    await expect(page).toHaveURL(/prices/);
    await page.reload();
    await expect(deletion).toContainText(data, { timeout: 2_000 });
  }).toPass({ timeout: 150_000, intervals: [3_000] });
  if (javaScriptEnabled) expect(await serious(page)).toEqual([]);

  await page.getByLabel('Time', { exact: true }).fill(time);
  await main.getByRole('button', { name: 'Show' }).click();
  await expect(page.getByRole('region', { name: path })).toContainText(data);
  await main.getByRole('link', { name: 'Compare with now' }).click();
  await expect(page.getByRole('region', { name: 'Since then' })).toContainText('0 changed, 1 deleted, 0 created');
  await main.getByRole('link', { name: 'Bring back' }).click();
  await expect(page.getByRole('region', { name: 'Result of the check' })).toContainText('1 znode to create');

  await page.goto(backups);
  await page.getByRole('region', { name: 'Restorable to the second' }).getByRole('link', { name: /^Restore: / }).first().click();
  await page.getByLabel('Go back to', { exact: true }).fill('2020-01-01T00:00:00Z');
  await main.getByRole('button', { name: 'Preview' }).click();
  await expect(main.getByRole('alert')).toContainText('backup');
  await page.getByLabel('Go back to', { exact: true }).fill(time);
  await main.getByRole('button', { name: 'Preview' }).click();
  await expect(main).toContainText('are undone');

  await page.goto(`${backups}/znode?path=${encodeURIComponent(path)}`);
  const series = page.getByRole('region', { name: 'Changes to this subtree' }).getByRole('listitem');
  await series.filter({ hasText: '1 znode deleted by' }).getByRole('link', { name: 'Restore to just before' }).click();
  await expect(page.getByLabel('One path')).toBeChecked();
  await page.getByLabel('Everything', { exact: true }).check();
  await main.getByRole('button', { name: 'Preview' }).click();
  await expect(main).toContainText('to zxid 0x');
  await page.fill('#reason', 'INC-230: prices were deleted');
  await page.fill('#typed', 'zk-shop');
  if (javaScriptEnabled) expect(await serious(page)).toEqual([]);
  await main.getByRole('button', { name: 'Replace all data' }).click();
  await expect(async () => {
    await expect(page).toHaveURL(/operations/);
    if (!javaScriptEnabled) await page.reload();
    await expect(main).toContainText(/Done: \d steps/, { timeout: 2_000 });
  }).toPass({ timeout: 300_000 });

  const after = await connect();
  expect(await after.read(path)).toBe(data);
  await after.delete(path);
  after.close();
});

test('logs are turned on, and a deleted subtree is brought back from the explorer', { tag: '@long' }, async ({ page, javaScriptEnabled }) => {
  test.setTimeout(600_000);
  const [ensemble, main] = ['/ensembles/alpha/orders/zk-orders', page.getByRole('main')];
  const saveMode = async (label: string) => {
    await page.goto(`${ensemble}/backups`);
    const form = page.getByRole('region', { name: 'What to back up' });
    await form.getByLabel(label).check();
    await form.getByRole('button', { name: 'Save' }).click();
  };
  await saveMode('Backups and shipped logs');
  await expect(main).toContainText('Menagerie makes exact backups, because');
  const answers = page.locator('.answers');
  // This run turns them on again, and Menagerie would wait ten minutes after the last backup before it begins a new period.
  if (!javaScriptEnabled) await answers.getByRole('button', { name: 'Back up now' }).click();
  await expect(async () => {
    await page.reload();
    await expect(answers.locator('.answer')).toContainText(['Yes', 'Any second'], { timeout: 1_000 });
  }).toPass({ timeout: 200_000, intervals: [3_000] });
  if (javaScriptEnabled) expect(await serious(page)).toEqual([]);

  const path = `/gone-${Date.now().toString(36)}`;
  const client = await ZooKeeper.connect('orders', 'zk-orders');
  await client.create(path, 'parent');
  await client.create(`${path}/child`, '价格');
  await page.waitForTimeout(2_100);
  await client.delete(`${path}/child`);
  await client.delete(path);
  client.close();

  await page.goto(`${ensemble}/znodes?path=${path}`);
  await main.getByRole('link', { name: 'History' }).first().click();
  const bringBack = main.getByRole('listitem').filter({ hasText: /^Deleted by / }).getByRole('link', { name: 'Bring back' });
  await expect(async () => {
    await expect(page).toHaveURL(/backups\/znode/);
    await page.reload();
    await expect(bringBack).toBeVisible({ timeout: 2_000 });
  }).toPass({ timeout: 150_000, intervals: [3_000] });
  await bringBack.click();
  await expect(page.getByRole('region', { name: 'Result of the check' })).toContainText('2 znodes to create');
  await page.getByLabel('Reason').fill('INC-231');
  await main.getByRole('button', { name: 'Import 2 znodes' }).click();
  const name = /^child/;
  const child = javaScriptEnabled ? main.getByRole('treeitem', { name }) : main.getByRole('navigation', { name: 'Tree' }).getByRole('link', { name });
  await expect(child).toBeVisible();

  const after = await ZooKeeper.connect('orders', 'zk-orders');
  await expect.poll(() => after.read(`${path}/child`).catch(() => null)).toBe('价格');
  await after.delete(`${path}/child`);
  await after.delete(path);
  after.close();
  await saveMode('Default');
});

test('a rehearsal proves the restore, and removes its ensemble', { tag: '@long' }, async ({ page, javaScriptEnabled }) => {
  test.setTimeout(600_000);
  const form = page.getByRole('region', { name: 'Rehearse a restore' });
  const list = page.getByRole('region', { name: 'Rehearsals' });
  await expect(async () => {
    await page.goto(backups);
    await expect(page.getByRole('region', { name: 'Restorable to the second' })).toBeVisible({ timeout: 1_000 });
  }).toPass({ timeout: 200_000, intervals: [3_000] });

  await form.getByLabel('Interval in days').fill('weekly');
  await form.getByRole('button', { name: 'Save rehearsal schedule' }).click();
  await expect(form.getByLabel('Interval in days')).toHaveAttribute('aria-invalid', 'true');
  await form.getByRole('button', { name: 'Rehearse now' }).click();
  await expect(list).toContainText('Follow the operation');
  await expect(async () => {
    if (!javaScriptEnabled) await page.reload();
    await expect(list).not.toContainText('Follow the operation', { timeout: 2_000 });
  }).toPass({ timeout: 400_000 });
  await expect(list.getByRole('listitem')).toContainText(['equal to the backup']);
  if (javaScriptEnabled) expect(await serious(page)).toEqual([]);
});

test("a server's folder is uploaded as a backup, and deleted again", async ({ page, javaScriptEnabled }) => {
  const folder = resolve(test.info().config.rootDir, '../../server/datadir/fixtures/recorded/3.7.2/version-2');
  const form = page.getByRole('region', { name: "Upload a server's files" });
  const uploads = page.getByRole('region', { name: 'Exact backups' }).getByRole('listitem').filter({ hasText: 'Made from uploaded files' });
  await page.goto(backups);
  await form.getByLabel('The version-2 folder', { exact: true }).setInputFiles(folder);
  await form.getByRole('button', { name: 'Upload' }).click();
  await expect(async () => {
    if (!javaScriptEnabled) await page.reload();
    await expect(uploads.first()).toContainText('from upload', { timeout: 2_000 });
  }).toPass({ timeout: 90_000 });
  if (javaScriptEnabled) expect(await serious(page)).toEqual([]);
  await uploads.first().getByRole('button', { name: 'Delete' }).click();
  await expect(uploads).toHaveCount(0);
});

test('a scan of the store reports what it has added', async ({ page, javaScriptEnabled }) => {
  const scans = page.getByRole('region', { name: 'Scan the store' });
  await page.goto('/objects');
  await scans.getByLabel('Scope').fill('beta/shop');
  await scans.getByRole('button', { name: 'Scan' }).click();
  await expect(async () => {
    if (!javaScriptEnabled) await page.reload();
    await expect(scans.getByRole('listitem').filter({ hasText: 'beta/shop' })).toContainText('Done', { timeout: 2_000 });
  }).toPass({ timeout: 90_000 });
  if (javaScriptEnabled) expect(await serious(page)).toEqual([]);
});
