// Adopts a copy of the demo's single server, so that the other stories still find the original.
import { readFileSync } from 'node:fs';
import { kubectl } from '../support/node.ts';
import { expect, more, test } from '../support/story.ts';

const ensemble = '/ensembles/alpha/adopted/zk-single';

test.afterEach(() => kubectl('alpha', ['delete', 'namespace', 'adopted', '--ignore-not-found']));

test('adopting a StatefulSet unlocks scaling', async ({ page }, info) => {
  test.setTimeout(300_000);
  const manifest = readFileSync(`${info.project.testDir}/../demo/zk-single.yaml`, 'utf8');
  kubectl('alpha', ['apply', '-f', '-'], manifest.replaceAll('legacy', 'adopted'));
  const main = page.getByRole('main');
  await expect(async () => {
    await page.goto(`${ensemble}/adopt`);
    await expect(main).toContainText('The pause is estimated at', { timeout: 1000 });
  }).toPass();

  await page.goto(ensemble);
  const scale = page.getByRole('link', { name: 'Scale', exact: true }).first();
  await expect(scale).toHaveClass(/blocked/);
  await more(page);
  await page.locator('.ehead').getByRole('link', { name: 'Adopt', exact: true }).click();
  await expect(main).toContainText('snapshots in /data, logs in /datalog');
  await page.locator('[name=typed]').fill('zk-single');
  await page.locator('[name=reason]').fill('it needs three members');
  await page.getByRole('button', { name: 'Adopt the ensemble' }).click();
  await expect(page).toHaveURL(/\/operations\//);

  await expect(main).toContainText('Stayed steady', { timeout: 200_000 });
  await page.goto(ensemble);
  await expect(scale).not.toHaveClass(/blocked/);
});
