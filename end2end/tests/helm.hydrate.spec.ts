// Gives a copy of the demo's single server Helm's marks, and deploys the handed-out variable in Helm's place.
import { readFileSync } from 'node:fs';
import { kubectl } from '../support/node.ts';
import { expect, test } from '../support/story.ts';

const ensemble = '/ensembles/alpha/deployed/zk-single';
const statefulSet = ['-n', 'deployed', 'statefulset/zk-single'];

test.afterEach(() => kubectl('alpha', ['delete', 'namespace', 'deployed', '--ignore-not-found']));

test('settings of a Helm release are handed out and awaited', async ({ page }, info) => {
  test.setTimeout(300_000);
  const manifest = readFileSync(`${info.project.testDir}/../demo/zk-single.yaml`, 'utf8');
  kubectl('alpha', ['apply', '-f', '-'], manifest.replaceAll('legacy', 'deployed'));
  const patch = {
    metadata: { annotations: { 'meta.helm.sh/release-name': 'shop' } },
    spec: { updateStrategy: { type: 'OnDelete', rollingUpdate: null } },
  };
  kubectl('alpha', ['patch', ...statefulSet, '-p', JSON.stringify(patch)]);
  const main = page.getByRole('main');
  await expect(async () => {
    await page.goto(`${ensemble}/configure`);
    await expect(main).toContainText('Stored in Helm release', { timeout: 1000 });
  }).toPass();

  await page.locator('[name=maxClientCnxns]').fill(' 077 ');
  await page.getByRole('button', { name: 'Review' }).click();
  const values = page.getByRole('group', { name: 'Values to commit' });
  await expect(values).toContainText('name: ZOO_MAX_CLIENT_CNXNS value: "77"');
  await page.locator('[name=reason]').fill('more clients for each host');
  await page.getByRole('button', { name: 'Wait for the settings' }).click();
  await expect(page).toHaveURL(/\/operations\//);
  await expect(values).toBeVisible();

  kubectl('alpha', ['set', 'env', ...statefulSet, 'ZOO_MAX_CLIENT_CNXNS=77']);
  await expect(main).toContainText('Stayed steady', { timeout: 200_000 });
  await expect(values).toBeHidden();
});
