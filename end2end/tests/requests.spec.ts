// Requests: a policy requires a second person, who finds the request in an inbox and decides it.
import { firstSignIn } from '../support/first-sign-in.ts';
import { randomUUID } from 'node:crypto';
import { serious } from '../support/accessible.ts';
import { expect, test as base, type Page } from '../support/story.ts';

const scope = 'alpha/legacy/zk-single';

const test = base.extend<{ policy: void; requester: Page }>({
  /** Restarts need approval. Other stories restart this ensemble, so the policy is removed even after a failure. */
  policy: [
    async ({ page }, use) => {
      await page.goto(`/policies/edit?scope=${scope}`);
      await page.fill('#contact', '#platform');
      await page.selectOption('#restart', 'needs_approval');
      await page.locator('main form button.primary').click();
      await page.click('button[value=save]');
      await expect(page).toHaveURL(/\/policies\/show/);
      await use();
      await page.goto(`/policies/show?scope=${scope}`);
      await page.locator('details:has(form[action="/policies/delete"]) > summary').click();
      await page.click('form[action="/policies/delete"] button');
      await expect(page.locator('form[action="/policies/delete"]')).toHaveCount(0);
    },
    { auto: true },
  ],
  /** An operator in another browser. The administrator controls the account until she changes its password. */
  requester: async ({ page, browser, baseURL, javaScriptEnabled }, use) => {
    const name = `mei-${randomUUID().slice(0, 8)}`;
    await page.goto('/access');
    await page.getByRole('link', { name: 'Add an account' }).click();
    await page.fill('#name', name);
    await page.selectOption('#role', 'operator');
    await page.fill('#scope', scope);
    await page.getByRole('button', { name: 'Add', exact: true }).click();
    const password = await page.locator('code.secret').innerText();

    const context = await browser.newContext({ baseURL, javaScriptEnabled, storageState: { cookies: [], origins: [] } });
    const hers = await context.newPage();
    await hers.goto('/login');
    await firstSignIn(hers, name, password);
    await use(hers);
    await context.close();
  },
});

test('a restart waits for a second person, who declines one request and approves the next', async ({ page, requester, javaScriptEnabled }) => {
  test.slow();
  const requestRestart = async (startAt: string) => {
    const reason = `CHG-${randomUUID().slice(0, 8)}`;
    await requester.goto(`/ensembles/${scope}/restart`);
    await expect(requester.getByRole('region', { name: 'Policy' })).toContainText('#platform');
    await requester.fill('#reason', reason);
    await requester.getByText('Start at a set time').click();
    await requester.fill('#start_at', startAt);
    await requester.getByRole('button', { name: 'Request approval' }).click();
    await expect(requester.locator('#state')).toHaveText('Needs approval');
    await expect(requester.getByRole('button', { name: 'Approve' })).toHaveCount(0);
    await page.goto('/requests');
    await page.getByRole('row', { name: reason }).getByRole('link').click();
    await expect(page.getByRole('region', { name: 'Steps' })).toContainText('Member 1');
  };

  await requestRestart('');
  if (javaScriptEnabled) expect(await serious(page)).toEqual([]);
  await page.fill('#reason', 'Not during the sale');
  await page.getByRole('button', { name: 'Decline' }).click();
  await expect(page.locator('#state')).toHaveText('Declined');
  await requester.reload();
  await expect(requester.getByRole('main')).toContainText('Not during the sale');

  const tomorrow = new Date(Date.now() + 86_400_000).toISOString().slice(0, 16);
  await requestRestart(tomorrow);
  await page.getByRole('button', { name: 'Approve' }).click();
  await expect(page.getByRole('main')).toContainText(`The change starts at ${tomorrow.replace('T', ' ')}`);
  await requester.reload();
  // The restart runs only once, with scripts, where the pages follow it live.
  if (javaScriptEnabled) {
    await requester.fill('#reason', 'The certificates expire tonight');
    await requester.getByRole('button', { name: 'Start now as an emergency' }).click();
    await requester.getByRole('link', { name: 'Open the operation' }).click();
    await expect(requester.getByRole('main')).toContainText('Done: 3 steps', { timeout: 90_000 });
  } else {
    await requester.getByRole('button', { name: 'Withdraw' }).click();
    await expect(requester.locator('#state')).toHaveText('Withdrawn');
  }
});

test('a role is requested for two hours, and applies once an administrator approves it', async ({ page, requester }) => {
  const reason = `INC-${randomUUID().slice(0, 8)}`;
  const ensemble = '/ensembles/alpha/orders/zk-orders';
  expect((await requester.request.get(ensemble)).status()).toBe(404);
  await requester.goto('/access/roles');
  await requester.selectOption('#role', 'editor');
  await requester.fill('#scope', 'alpha/orders/zk-orders:/config');
  await requester.fill('#duration', '2h');
  await requester.fill('#reason', reason);
  await requester.getByRole('button', { name: 'Request role' }).click();
  await expect(requester.locator('#state')).toHaveText('Needs approval');
  await expect(requester.getByRole('button', { name: 'Approve' })).toHaveCount(0);

  await page.goto('/requests');
  await page.getByRole('row', { name: reason }).getByRole('link').click();
  await page.getByRole('button', { name: 'Approve' }).click();
  await expect(page.getByRole('main')).toContainText('The role was granted.');

  await expect.poll(async () => (await requester.request.get(ensemble)).status()).toBe(200);
  await requester.goto('/access/roles');
  await expect(requester.getByRole('listitem').filter({ hasText: '/config' })).toContainText('until');
});
