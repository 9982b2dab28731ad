// Usage, Clients, What if, Rules, Credentials and the name pickers. No story here changes anything.
import { expect, hydrated, test, type Page } from '../support/story.ts';

const orders = '/ensembles/alpha/orders/zk-orders';

async function open(page: Page, url: string) {
  await page.goto(url);
  await hydrated(page);
}

test('usage shows nested levels, and links to the largest znodes', async ({ page }) => {
  await open(page, '/ensembles/alpha/search/zk-search/znodes/usage');
  await expect(page.locator('.treemap a[title^="/collections/catalog:"]')).toBeVisible();
  await expect(page.locator('.counting')).toBeHidden();
  await page.getByRole('region', { name: 'Largest znodes' }).getByRole('link').first().click();
  await expect(page).toHaveURL(/\/znodes\?path=/);
});

test('clients are filtered while typing, and an empty result leads back', async ({ page }) => {
  await open(page, `${orders}/clients`);
  const filter = page.getByRole('searchbox', { name: /^Pod, address/ });
  const rows = page.locator('.clients-page .workload');
  await filter.pressSequentially('no 100% & such');
  await expect(rows).toHaveCount(0);
  await expect(filter).toHaveValue('no 100% & such');
  await page.locator('.clients-page').getByRole('link', { name: /^Clear/ }).click();
  await expect(rows.first()).toBeVisible();
  await expect(filter).toHaveValue('');
});

test('a workload opens to its sessions, and keeps the focus while the list refreshes', async ({ page }) => {
  await open(page, `${orders}/clients`);
  await page.locator('.clients-page .workload a').first().click();
  await expect(page.locator('.clients-page .session').first()).toContainText('connected to zk-orders-');
  const filter = page.getByRole('searchbox', { name: /^Pod, address/ });
  await filter.focus();
  await page.waitForResponse(/\/ui\/get_client_load/);
  await expect(page.locator('.clients-page .session').first()).toBeVisible();
  await expect(filter).toBeFocused();
});

test('a node is ticked in what if, and stays when a pod is added', async ({ page }) => {
  await open(page, '/what-if');
  await page.locator('.domains a').filter({ hasText: 'node · alpha' }).first().click();
  await expect(page.locator('section:has(#affected)')).toContainText('alpha/orders/zk-orders');
  await expect(page.locator('#known-pods [value="orders/zk-orders-0"]')).toHaveCount(1);
  await page.fill('#pods', 'orders/zk-orders-0');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('link', { name: /^Remove: (node|pod) / })).toHaveCount(2);
});

test("a rule's form opens with that rule's settings", async ({ page }) => {
  await open(page, '/alerts/rules');
  await page.getByRole('row', { name: /^High latency/ }).getByRole('cell').getByRole('link').click();
  await expect(page.locator('#limit')).toHaveValue('10');
  await page.fill('#seconds', '999');
  // Playwright can't compute the name of the form's row: it takes the field called `labels` for the DOM property.
  await page.getByRole('row').filter({ hasText: /^No quorum/ }).getByRole('cell').getByRole('link').click();
  await expect(page.locator('#seconds')).toHaveValue('15');
  await expect(page.locator('#limit')).toHaveCount(0);
});

test('each type of credential shows its own fields', async ({ page }) => {
  await page.goto('/access/credentials');
  for (const [kind, shown] of Object.entries({ super: [], tls: ['name', 'certificates'], sasl: ['name', 'password'] } as Record<string, string[]>)) {
    await page.check(`[name=kind][value=${kind}]`);
    for (const id of ['name', 'password', 'certificates']) await expect(page.locator(`#${id}`)).toBeVisible({ visible: shown.includes(id) });
  }
});

test('an ensemble is picked for a bulk change, after the one that was typed', async ({ page }) => {
  await open(page, '/bulk');
  await page.fill('#e', 'beta/shop/zk-shop');
  await page.getByLabel('Choose from the list').selectOption('alpha/orders/zk-orders');
  await page.getByRole('button', { name: 'Insert' }).click();
  await expect(page.locator('#e')).toHaveValue('beta/shop/zk-shop\nalpha/orders/zk-orders');
});

test('clients lead to the writes of the last hour, and a path to those below it', async ({ page }) => {
  await open(page, `${orders}/clients`);
  await page.getByRole('link', { name: 'Who wrote what' }).click();
  const paths = page.getByRole('region', { name: 'By path' }).getByRole('link');
  await expect(page.locator('#reading')).toBeHidden({ timeout: 60_000 });
  const path = await paths.first().innerText();
  await paths.first().click();
  await expect(page.getByLabel('Path', { exact: true }).first()).toHaveValue(path);
  await expect(page.getByRole('region', { name: 'By client' })).toContainText('0x');
  await page.getByLabel('From').fill('last night');
  await page.getByRole('button', { name: 'Show' }).click();
  await expect(page.getByRole('main')).toContainText('an age like 12h');
});
