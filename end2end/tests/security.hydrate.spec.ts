// Creates an ensemble of its own, so that the other stories still find theirs in plaintext.
import { kubectl } from '../support/node.ts';
import { change, expect, hydrated, test } from '../support/story.ts';

const ensemble = '/ensembles/alpha/secured/zk';
const sizes = 'members=1&version=3.9.7&cpu=20m&memory=384Mi&heap_mb=96&storage=100Mi';

test.afterEach(() => kubectl('alpha', ['delete', 'namespace', 'secured', '--ignore-not-found']));

test('an ensemble gets TLS and a user, which Connect shows, and then an observer', async ({ page }) => {
  test.setTimeout(420_000);
  const main = page.getByRole('main');
  await page.goto(`/create?driver=stateful_set&cluster=alpha&namespace=secured&name=zk&${sizes}&review=yes`);
  await page.locator('[name=reason]').fill('a new service');
  await page.getByRole('button', { name: 'Create ensemble' }).click();
  await expect(main).toContainText('Stayed steady', { timeout: 120_000 });

  await page.goto(ensemble);
  await change(page, 'TLS and SASL');
  await expect(page).toHaveURL(/\/security$/);
  await hydrated(page);
  await page.getByLabel('TLS', { exact: true }).selectOption('menagerie');
  const users = page.getByLabel('New SASL users');
  await users.fill('solr, super');
  await users.press('Enter');
  await expect(page.locator('#addUsers-note')).toContainText('super');
  await expect(page.getByLabel('TLS', { exact: true })).toHaveValue('menagerie');
  await hydrated(page);
  await users.fill('solr');
  await users.press('Enter');
  await expect(main).toContainText('Secret secured/zk-user-solr-1', { timeout: 30_000 });
  await page.locator('[name=reason]').fill('encrypt');
  await page.getByRole('button', { name: 'Change TLS and SASL' }).click();
  await expect(main).toContainText('Stayed steady', { timeout: 150_000 });

  await expect(async () => {
    await page.goto(`${ensemble}/security`);
    await expect(page.getByRole('link', { name: 'Rotate: solr' })).toBeVisible({ timeout: 1000 });
    // The list is read once for each page, and may have a session of Menagerie's that hasn't ended yet.
    await expect(main).toContainText('No client is connected to the plaintext port', { timeout: 1000 });
  }).toPass({ timeout: 120_000 });
  await page.goto(ensemble);
  await expect(main).toContainText('zk-tls.secured.svc:2281');
  await expect(main).toContainText('zk-user-solr-1');

  await page.goto(`${ensemble}/scale`);
  await page.getByRole('combobox', { name: 'Observers' }).selectOption('1');
  await page.getByRole('button', { name: 'Change observers' }).click();
  await page.locator('[name=reason]').fill('more reads');
  await page.getByRole('button', { name: 'Scale to 1 voter and 1 observer' }).click();
  await expect(main).toContainText('Roles changed', { timeout: 150_000 });
  await expect(main).toContainText('Stayed steady', { timeout: 60_000 });
});
