import { change, expect, test } from '../support/story.ts';

const events = '/ensembles/alpha/events/zk-events/configure';

test('the form shows what stands there; what is wrong is said at its field, and nothing typed is lost', async ({ page }) => {
  await page.goto('/ensembles/alpha/events/zk-events');
  await change(page, 'ZooKeeper settings');
  await expect(page.locator('[id="tickTime"]')).toHaveValue('2000');
  await expect(page.locator('[id="4lw.commands.whitelist"]')).toBeDisabled();
  await page.locator('[id="syncLimit"]').fill('soon');
  await page.locator('[id="snapCount"]').fill('50000');
  await page.getByRole('button', { name: 'Review' }).click();
  await expect(page.locator('[id="syncLimit"]')).toHaveValue('soon');
  await expect(page.locator('[id="syncLimit"]')).toHaveAttribute('aria-invalid', 'true');
  await expect(page.locator('[id="snapCount"]')).toHaveValue('50000');
  await expect(page.getByRole('main')).toContainText('is not a whole number');
});

test('a review shows each changed line, and leads back to what was typed', async ({ page }) => {
  await page.goto(events);
  await page.locator('[id="syncLimit"]').fill('7');
  await page.getByRole('button', { name: 'Review' }).click();
  await expect(page.locator('.diff')).toContainText('spec.config.syncLimit: 7');
  await expect(page.getByRole('main')).toContainText(', the leader');
  await page.getByRole('link', { name: 'Back', exact: true }).click();
  await expect(page.locator('[id="syncLimit"]')).toHaveValue('7');
});

test('settings that nobody here keeps are blocked with the reason', async ({ page }) => {
  await page.goto('/ensembles/beta/payments/zk-payments/configure');
  await expect(page.getByRole('main')).toContainText("Menagerie can't change its settings");
  await expect(page.locator('#reason')).toHaveCount(0);
});

test('settings are written for later, with the evidence and the audit row', async ({ page }, info) => {
  test.skip(info.project.name === 'with scripts', 'written once; every page of it is read with scripts elsewhere');
  await page.goto(events);
  const wanted = String(61 + (Date.now() % 900));
  await page.locator('[id="maxClientCnxns"]').fill(wanted);
  await page.check('input[name=later][value=yes]');
  await page.getByRole('button', { name: 'Review' }).click();
  await expect(page.getByRole('main')).toContainText('Members keep the old values');
  await page.fill('#reason', 'CHG-9: more clients');
  await page.getByRole('button', { name: 'Save settings' }).click();
  await expect(page).toHaveURL(/\/operations\/[0-9a-f-]+$/);
  await expect(async () => {
    await page.reload();
    await expect(page.getByRole('main')).toContainText('Done: 2 steps', { timeout: 1_000 });
  }).toPass({ timeout: 110_000, intervals: [2_000] });
  await page.goto(events);
  await expect(page.locator('[id="maxClientCnxns"]')).toHaveValue(wanted);
  await page.goto('/audit?action=configure');
  await expect(page.getByRole('main')).toContainText('CHG-9');
});
