// Tasks that change the demo, from the fleet page to the result. Each restores what the other stories expect.
import { serious } from '../support/accessible.ts';
import { fillInventoryVolume, kubectl } from '../support/node.ts';
import { expect, hydrated, test } from '../support/story.ts';

test('a member with a full volume is replaced from its alert, inside the frame', { tag: '@long' }, async ({ page }) => {
  test.setTimeout(480_000);
  const volume = () => kubectl('beta', ['get', 'pvc', '-n', 'inventory', 'data-zk-inventory-2', '-o', 'jsonpath={.metadata.uid}']);
  const before = volume();
  const replace = page.locator('.alert-group li', { hasText: 'zk-inventory' }).getByRole('link', { name: 'Replace member 3' });
  await page.goto('/alerts');
  await hydrated(page);
  await replace.click({ timeout: 120_000 });
  await page.fill('#reason', 'INC-39: the volume is full');
  await page.fill('#typed', 'zk-inventory-2');
  const frame = page.locator('.ensemble-frame');
  try {
    await page.getByRole('button', { name: 'Replace member 3' }).click();
    await expect(frame.locator('.tabs [aria-current]')).toContainText('Changes');
    await expect(page.locator('#verdict')).toContainText('Done:', { timeout: 180_000 });
    await expect(frame.locator('.pulse')).toContainText('Healthy');
    expect(volume()).not.toBe(before);
    expect(await serious(page)).toEqual([]);
    await frame.getByRole('link', { name: 'Overview' }).click();
    await expect(page.locator('.verdict')).not.toContainText('no space left');
  } finally {
    fillInventoryVolume();
  }
  await expect(page.locator('.verdict')).toContainText('no space left', { timeout: 150_000 });
});

test('a cluster is added as its page describes, and two of its ensembles restart as one change', { tag: '@long' }, async ({ page }) => {
  test.setTimeout(600_000);
  await page.goto('/clusters');
  await hydrated(page);
  const manifest = await page.request.get((await page.getByRole('link', { name: 'To view and change ensembles' }).getAttribute('href'))!);
  // The demo has no third cluster, so alpha is added under a second name.
  kubectl('alpha', ['apply', '-f', '-'], await manifest.text());
  const secret = (key: string) => kubectl('alpha', ['-n', 'menagerie', 'get', 'secret', 'menagerie-token', '-o', `jsonpath={.data.${key}}`]);
  await expect.poll(() => secret('token')).not.toBe('');
  await page.fill('#name', 'gamma');
  await page.fill('#server', kubectl('alpha', ['config', 'view', '--minify', '-o', 'jsonpath={.clusters[0].cluster.server}']));
  await page.fill('#certificateAuthority', secret('ca\\.crt'));
  await page.fill('#token', secret('token'));
  await page.getByRole('button', { name: 'Check access and save' }).click();
  await expect(page.getByRole('row', { name: /gamma/ })).toBeVisible();
  try {
    const pods = ['legacy', 'search'].map((namespace) => ['get', 'pods', '-n', namespace, '-o', 'jsonpath={.items[*].metadata.uid}']);
    const uids = () => pods.flatMap((get) => kubectl('alpha', get).split(' '));
    const before = uids();
    const names = ['gamma/legacy/zk-single', 'gamma/search/zk-search'];
    await expect(async () => {
      await page.goto('/?cluster=gamma&health=serves');
      for (const name of names) await expect(page.getByRole('checkbox', { name })).toBeVisible({ timeout: 1_000 });
    }).toPass({ timeout: 90_000 });
    for (const name of names) await page.getByRole('checkbox', { name }).check();
    await page.getByRole('button', { name: 'Change selected' }).click();
    await page.getByRole('button', { name: 'Review plan' }).click();
    await page.fill('#reason', 'CHG-39: new nodes');
    await page.getByRole('button', { name: 'Restart 2 ensembles' }).click();
    await expect(page.locator('.bulk-items > li')).toHaveText([/Succeeded/, /Succeeded/], { timeout: 420_000 });
    expect(uids().filter((uid) => before.includes(uid))).toEqual([]);
  } finally {
    await page.goto('/clusters?edit=gamma');
    await page.getByRole('button', { name: 'Remove the cluster' }).click();
    await expect(page.getByRole('row', { name: /gamma/ })).toHaveCount(0);
  }
});
