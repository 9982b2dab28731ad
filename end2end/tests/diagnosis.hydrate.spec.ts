// Every diagnosis ends in a button or a command.
import { execFileSync } from 'node:child_process';
import { serious } from '../support/accessible.ts';
import { expect, hydrated, more, test } from '../support/story.ts';

const inventory = '/ensembles/beta/inventory/zk-inventory';

test('the command for a full volume that cannot grow is copied by keyboard, and a shell reads it as meant', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.setViewportSize({ width: 390, height: 900 });
  await page.goto(inventory);
  await hydrated(page);
  const verdict = page.locator('.verdict');
  await verdict.locator('summary', { hasText: 'Check the free space' }).press('Enter');
  await verdict.getByRole('button', { name: 'Copy' }).press('Enter');
  const copied = () => page.evaluate(() => navigator.clipboard.readText());
  await expect.poll(copied).toMatch(/^kubectl /);
  const words = execFileSync('sh', ['-c', `printf '%s\\n' ${await copied()}`], { encoding: 'utf8' }).trim().split('\n');
  expect(words.slice(1, 4)).toEqual(['--context=beta', '--namespace=inventory', 'exec']);
  expect(words.slice(-2)).toEqual(['df', '-h']);
  await expect(verdict.locator('.clues')).toContainText('No space left on device');
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
  expect(await serious(page)).toEqual([]);
});

test('the cause, its evidence and the next step fit the first screen, once', async ({ page }) => {
  await page.goto(inventory);
  const main = page.getByRole('main');
  for (const part of [main.getByText('Member 3 has no space left'), main.locator('.verdict .clues'), main.locator('.remedies').getByRole('link', { name: 'Replace member 3' })]) {
    await expect(part).toHaveCount(1);
    await expect(part).toBeInViewport({ ratio: 1 });
  }
});

test('every problem of the fleet has a button, and a fault with an alert is listed once', async ({ page }) => {
  const rows = page.locator('section:has(#firing) .others > li');
  const fault = rows.filter({ hasText: 'Member 3 has no space left' });
  await expect(async () => {
    await page.goto('/problems');
    await expect(fault.getByRole('link', { name: /^Mute/ })).toBeVisible({ timeout: 1_000 });
  }).toPass({ timeout: 100_000, intervals: [2_000] });
  await expect(fault).toHaveCount(1);
  await expect(fault.getByRole('link', { name: 'Replace member 3' })).toHaveAttribute('href', `${inventory}/replace?member=3`);
  await expect(page.locator('.finding-group .others > li').filter({ hasNot: page.locator('.remedies .btn') })).toHaveCount(0);
});

test('an unsupported action gives its permanent reason, and no form', async ({ page }) => {
  await page.goto(`${inventory}/scale`);
  await expect(page.getByRole('main')).toContainText('Not supported for this ensemble: Scale.');
  await expect(page.locator('input[name=to]')).toHaveCount(0);
  await page.goto(`${inventory}/scale?to=5`);
  await expect(page.locator('#sum')).toContainText('server list');
});

test('a restart of one member never widens to the others', async ({ page }) => {
  await page.goto(`${inventory}/restart?member=3`);
  await expect(page.locator('.steps > li')).toHaveText([/checks/, /Member 3/, /Watch/]);
  await expect(page.getByRole('button', { name: 'Restart member 3' })).toBeVisible();
  for (const [member, reason] of [['1', 'Voter 3 is down'], ['9', 'There is no member']] as const) {
    await page.goto(`${inventory}/restart?member=${member}`);
    await expect(page.locator('#sum')).toContainText(reason);
    await expect(page.locator('#reason')).toHaveCount(0);
  }
  await page.goto(`${inventory}/restart?member=x`);
  await expect(page.locator('main').getByRole('alert')).toContainText('“x” is not a whole number');
  await expect(page.locator('#reason')).toHaveCount(0);
});

test('a new ensemble has one member restarted, is scaled down and is deleted', { tag: '@long' }, async ({ page }) => {
  test.setTimeout(600_000);
  const name = `zk-cart-${Date.now().toString(36)}`;
  const url = `/ensembles/alpha/shop/${name}`;
  const uid = (ordinal: number) => {
    const get = ['-n', 'shop', 'get', 'pod', `${name}-${ordinal}`, '--ignore-not-found', '-o', 'jsonpath={.metadata.uid}'];
    return execFileSync(process.env.MENAGERIE_NODE_SH!, ['kubectl', process.env.MENAGERIE_NODE_ALPHA!, ...get], { encoding: 'utf8' });
  };
  const run = async (button: string, typed?: string) => {
    await hydrated(page);
    await page.fill('#reason', 'CHG-39: a cart');
    if (typed) await page.fill('#typed', typed);
    await page.getByRole('button', { name: button }).click();
    await expect(page.locator('#verdict')).toContainText('Done:', { timeout: 180_000 });
  };
  const follow = (link: string) => page.getByRole('main').getByRole('link', { name: link, exact: true }).first().click();
  await page.goto('/');
  await hydrated(page);
  await follow('Create ensemble');
  await page.selectOption('#cluster', 'alpha');
  await page.fill('#namespace', 'shop');
  await page.fill('#name', name);
  await page.getByRole('button', { name: 'Review' }).click();
  await run('Create ensemble');
  await expect(page.getByRole('group', { name: 'Connect string' })).toContainText(`${name}-client.shop.svc:2181`);

  const before = [0, 1, 2].map(uid);
  await follow('To the ensemble');
  await page.getByRole('button', { name: 'Actions for member 2' }).click();
  await follow('Restart this member');
  await run('Restart member 2');
  await expect(page.locator('.steps')).toContainText(/Back and in sync after \d/);
  expect(before.map((old, ordinal) => uid(ordinal) === old)).toEqual([true, false, true]);

  await follow('To the ensemble');
  await follow('Scale');
  await page.locator('label:has(input[name=to][value="1"])').click();
  await page.getByRole('button', { name: 'Review plan' }).click();
  await expect(page.getByRole('main')).toContainText('It survives 1 failure now, and none afterwards.');
  await run('Scale to 1 voter', name);
  await page.goto(url);
  await expect(page.locator('.finds').getByRole('link', { name: 'Scale to 3' })).toBeVisible();

  await page.goto(`${url}/timeline`);
  await hydrated(page);
  const incident = page.locator('.incident > details').last();
  // An incident starts open until its end is recorded.
  if ((await incident.getAttribute('open')) !== null) await incident.locator('summary').press('Enter');
  await expect(incident.locator('li').first()).toBeHidden();
  await incident.locator('summary').press('Enter');
  await page.getByRole('link', { name: 'Zoom in' }).click();
  await expect(page.locator('.time-bar [aria-current]')).toHaveText('15 min');
  await expect(incident.locator('li').first()).toBeVisible();

  await more(page);
  await follow('Delete');
  await page.getByText('Delete the volumes as well').click();
  await expect(page.getByRole('button', { name: 'Delete the ensemble and its data' })).toBeVisible();
  await run('Delete the ensemble and its data', name);
  expect(uid(0)).toBe('');
});
