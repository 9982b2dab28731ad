// The demo has no CSI driver, so the story reports the new capacity in its place.
import { kubectl } from '../support/node.ts';
import { change, expect, test } from '../support/story.ts';

const events = '/ensembles/alpha/events/zk-events';

function allowExpansion(allowVolumeExpansion: boolean): void {
  kubectl('alpha', ['patch', 'storageclass', 'standard', '-p', JSON.stringify({ allowVolumeExpansion })]);
}

test.afterEach(() => allowExpansion(false));

test('volumes grow once their class allows it, and a mistyped size is kept', async ({ page }) => {
  await page.goto(`${events}/expand-volumes`);
  await expect(page.getByRole('main')).toContainText("StorageClass standard doesn't allow volume expansion.");
  const size = page.getByLabel('New size of each volume');
  await expect(size).toHaveCount(0);

  allowExpansion(true);
  await expect(async () => {
    await page.goto(events);
    await change(page, 'Volumes');
    await expect(size).toBeVisible();
  }).toPass();
  const storage = await size.inputValue();
  const claims = await page.locator('.claims tbody th').allTextContents();
  expect(claims).toContain('data-zk-events-0');
  await size.fill('20 GB');
  await size.press('Enter');
  await expect(page.locator('#storage-note')).toContainText('is not a Kubernetes quantity');
  await expect(size).toHaveValue('20 GB');
  await size.fill(storage);
  await size.press('Enter');
  await page.getByRole('link', { name: 'Back', exact: true }).click();
  await expect(size).toHaveValue(storage);
  await size.press('Enter');
  await page.locator('[name=reason]').fill('more room');
  await page.getByRole('button', { name: `Expand to ${storage}` }).click();
  await expect(page).toHaveURL(/\/operations\//);

  for (const claim of claims) {
    const requested = () => kubectl('alpha', ['get', 'pvc', '-n', 'events', claim, '-o', 'jsonpath={.spec.resources.requests.storage}']);
    await expect.poll(requested).toBe(storage);
    kubectl('alpha', ['patch', 'pvc', '-n', 'events', claim, '--subresource', 'status', '-p', JSON.stringify({ status: { capacity: { storage } } })]);
  }
  await expect(async () => {
    await page.reload();
    await expect(page.getByRole('main')).toContainText('Expanded after', { timeout: 1000 });
  }).toPass();
});
