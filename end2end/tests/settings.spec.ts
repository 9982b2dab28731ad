// Settings in the console: a receiver, and an ensemble's backup schedule.
import { randomUUID } from 'node:crypto';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test as base } from '../support/story.ts';

const test = base.extend<{ hook: { host: string; paths: string[] } }>({
  /** A webhook on loopback that records the paths of signed requests. */
  // eslint-disable-next-line no-empty-pattern -- Playwright reads a fixture's dependencies from this pattern.
  hook: async ({}, use) => {
    const paths: string[] = [];
    const server = createServer((request, response) => {
      if (request.headers['webhook-signature']) paths.push(request.url ?? '');
      request.resume().on('end', () => response.end());
    });
    await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
    await use({ host: `127.0.0.1:${(server.address() as AddressInfo).port}`, paths });
    server.close();
  },
});

test('a receiver is added on an allowed host, tested and removed, and its secrets are never shown again', async ({ page, hook }) => {
  const name = `chat-${randomUUID().slice(0, 8)}`;
  const secret = randomUUID();
  const button = (label: string) => page.getByRole('button', { name: label, exact: true });
  const row = page.locator('section:has(#receivers) li').filter({ hasText: name });
  const save = async (host: string) => {
    await page.fill('#url', `http://${host}/${secret}`);
    await page.fill('#secret', secret);
    await button('Save receiver').click();
  };
  const expectNoSecret = async () => {
    await page.waitForLoadState();
    expect(page.url() + (await page.content())).not.toContain(secret);
  };
  await page.goto('/alerts/receivers');
  await page.fill('#host', hook.host);
  await page.check('input[name=internal]');
  await button('Allow host').click();
  await expect(button(`Remove ${hook.host}`)).toBeVisible();

  await page.locator('summary', { hasText: 'Add a receiver' }).click();
  await page.fill('#name', name);
  await page.fill('#scope', 'alpha/orders');
  await page.selectOption('#kind', 'webhook');
  // The same webhook, under a name that isn't allowed.
  await save(hook.host.replace('127.0.0.1', 'localhost'));
  await expect(page.getByRole('main')).toContainText('is not an allowed host');
  await expect(page.locator('#name')).toHaveValue(name);
  await expectNoSecret();
  await save(hook.host);
  await expect(row).toContainText(hook.host);

  await button(`Send a test: ${name}`).click();
  const deliveries = page.locator('section:has(#deliveries) li').filter({ hasText: name });
  await expect(deliveries.filter({ hasText: 'Test message' })).toContainText('Delivered');
  expect(hook.paths).toContain(`/${secret}`);

  await page.getByRole('link', { name: `Change ${name}` }).click();
  await expect(button(`Remove ${name}`)).toBeVisible();
  await expectNoSecret();
  await button(`Remove ${name}`).click();
  await expect(row).toHaveCount(0);
  await button(`Remove ${hook.host}`).click();
  await expect(button(`Remove ${hook.host}`)).toHaveCount(0);
});

test('a backup schedule is corrected, saved and reset', async ({ page }) => {
  const panel = page.getByRole('region', { name: 'Schedule', exact: true });
  await page.goto('/ensembles/beta/payments/zk-payments/backups');
  await page.fill('#every_hours', '0');
  await page.fill('#keep', '30');
  await panel.getByRole('button', { name: 'Save schedule' }).click();
  await expect(page.locator('#every_hours')).toHaveAttribute('aria-invalid', 'true');
  await expect(page.locator('#keep')).toHaveValue('30');
  await page.fill('#every_hours', '48');
  await panel.getByRole('button', { name: 'Save schedule' }).click();
  await expect(page.getByRole('main')).toContainText('Backed up every 48 h, keeping 30 backups.');
  await expect(panel).toContainText('Set for this ensemble');

  await panel.getByRole('button', { name: 'Use the default' }).click();
  await expect(page.getByRole('main')).toContainText('Backed up every 24 h, keeping 14 backups.');
});
