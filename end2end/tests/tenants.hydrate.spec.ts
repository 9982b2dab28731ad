// Shares an ensemble of its own, so that the other stories find no tenant in the fleet.
import { kubectl } from '../support/node.ts';
import { expect, hydrated, test } from '../support/story.ts';

const host = '/ensembles/alpha/shared/zk';
const tenant = '/ensembles/alpha/shared/tenant_cart';
const sizes = 'members=1&version=3.9.7&cpu=20m&memory=384Mi&heap_mb=96&storage=100Mi';

test.afterEach(() => kubectl('alpha', ['delete', 'namespace', 'shared', '--ignore-not-found']));

test('an ensemble is shared, and a tenant is created, resized and deleted', { tag: '@long' }, async ({ page }) => {
  test.setTimeout(420_000);
  const main = page.getByRole('main');
  const confirm = async (button: string): Promise<void> => {
    await page.locator('[name=reason]').fill('locks for the cart');
    await page.getByRole('button', { name: button }).click();
  };
  await page.goto(`/create?driver=stateful_set&cluster=alpha&namespace=shared&name=zk&${sizes}&review=yes`);
  await confirm('Create ensemble');
  await expect(main).toContainText('Stayed steady', { timeout: 120_000 });

  await page.goto(`${host}/settings`);
  await page.getByRole('link', { name: 'Share and manage' }).click();
  await expect(main).toContainText("Quotas aren't enforced");
  await hydrated(page);
  await page.getByLabel('Teams', { exact: true }).fill('shared, orders');
  await page.getByLabel('Spare logins').fill('2');
  await page.getByRole('button', { name: 'Share, then review the restart' }).click();
  await confirm('Change TLS and SASL');
  await expect(main).toContainText('Stayed steady', { timeout: 150_000 });

  await page.goto('/create');
  await page.getByRole('link', { name: 'Tenant on a shared ensemble' }).click();
  await expect(page.getByLabel('Limit on data')).toBeVisible();
  await hydrated(page);
  await page.getByLabel('Namespace').fill('shared');
  await page.getByLabel('Name', { exact: true }).fill('cart');
  await page.getByLabel('Limit on data').fill('64 MB');
  await page.getByLabel('Limit on data').press('Enter');
  await expect(page.locator('#bytes-note')).toContainText('64 MB');
  await hydrated(page);
  await page.getByLabel('Limit on data').fill('64Mi');
  await page.getByLabel('Limit on data').press('Enter');
  await expect(main).toContainText('Tenants share the heap');
  await confirm('Create tenant');
  await expect(page).toHaveURL(tenant);
  await expect(main).toContainText('its login can read its chroot', { timeout: 30_000 });
  expect(kubectl('alpha', ['get', 'secret', '-n', 'shared', 'cart-zookeeper', '-o', 'json'])).toContain('jaas.conf');

  await page.goto(`${tenant}/tenant`);
  await hydrated(page);
  await page.getByLabel('Limit on znodes').fill('500');
  await page.getByRole('button', { name: 'Review the new quota' }).click();
  await confirm('Change the quota');
  await expect(page).toHaveURL(tenant);
  await expect(main).toContainText('of 500');

  await page.goto(`${tenant}/tenant`);
  await page.getByRole('button', { name: 'Review the deletion' }).click();
  await confirm('Delete tenant');
  await expect(page).toHaveURL('/');
  await expect(main).not.toContainText('tenant_cart');
});
