// Adds a server by its address, and moves it. Both ensembles are the story's own, and leave the fleet afterwards.
import { readFileSync } from 'node:fs';
import { kubectl } from '../support/node.ts';
import { expect, hydrated, test } from '../support/story.ts';
import { ZooKeeper } from '../support/zookeeper.ts';

const source = '/ensembles/by_address/machines/old';
const sizes = 'members=1&version=3.9.7&cpu=20m&memory=384Mi&heap_mb=96&storage=100Mi';

test.afterEach(() => kubectl('alpha', ['delete', 'namespace', 'moved', '--ignore-not-found']));

test('an ensemble is added by its address, moved and removed', { tag: '@long' }, async ({ page }, info) => {
  test.setTimeout(360_000);
  const main = page.getByRole('main');
  const click = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
  const manifest = readFileSync(`${info.project.testDir}/../demo/zk-single.yaml`, 'utf8');
  kubectl('alpha', ['apply', '-f', '-'], manifest.replaceAll('legacy', 'moved'));
  await page.goto(`/create?driver=stateful_set&cluster=alpha&namespace=moved&name=zk&${sizes}&review=yes`);
  await page.locator('[name=reason]').fill('leaving the machines');
  await click('Create ensemble');
  await expect(main).toContainText('Stayed steady', { timeout: 120_000 });
  const old = await ZooKeeper.connect('moved', 'zk-single');
  await old.create('/订单', 'before the rehearsal');

  const address = kubectl('alpha', ['get', 'service', '-n', 'moved', 'zk-single', '-o', 'jsonpath={.spec.clusterIP}']);
  await page.goto('/addresses');
  await hydrated(page);
  await page.getByLabel('Name', { exact: true }).fill('old');
  await page.getByLabel('Group').fill('machines');
  await page.getByLabel('Connect string').fill(` zk://${address} `);
  await click('Save');
  await hydrated(page);
  await page.getByLabel('Host or subnet').fill(address);
  await click('Allow');
  await expect(page.getByLabel('Connect string')).toHaveValue(new RegExp(address));
  await click('Save');
  await expect(async () => {
    await page.goto(`${source}/znodes`);
    await expect(main).toContainText('订单', { timeout: 2_000 });
  }).toPass({ timeout: 60_000 });

  await page.goto(`${source}/backups`);
  await page.getByRole('link', { name: 'Move to another ensemble' }).click();
  await hydrated(page);
  await page.getByLabel('Target', { exact: true }).selectOption('alpha/moved/zk');
  await click('Check the target');
  await expect(main).toContainText('The copy keeps counters');
  await page.getByLabel('I accept that times').check();
  await page.locator('[name=reason]').fill('leaving the machines');
  await click('Begin with a rehearsal');
  await expect(main).toContainText('In the rehearsal, step 3 took', { timeout: 60_000 });
  await old.write('/订单', 'after the rehearsal');
  old.close();
  await click('The writers have stopped: copy');
  await expect(main).toContainText('zk-client.moved.svc', { timeout: 60_000 });
  const moved = await ZooKeeper.connect('moved', 'zk-client');
  expect(await moved.read('/订单')).toBe('after the rehearsal');
  moved.close();
  await click('Finish the move');
  await expect(main).toContainText('The znodes were moved to alpha/moved/zk.');

  await page.goto('/addresses');
  await page.getByRole('link', { name: /^Edit/ }).click();
  await click('Remove from Menagerie');
  await expect(main).not.toContainText('machines/old');
});
