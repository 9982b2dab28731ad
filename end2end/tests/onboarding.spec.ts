// An administrator onboards a team and edits its policy. A new member reads the policy, but can't change it.
import { firstSignIn } from '../support/first-sign-in.ts';
import { expect, test } from '../support/story.ts';
import { randomUUID } from 'node:crypto';

test('a team is onboarded, and its policy is reviewed, changed and deleted', async ({ page, browser, baseURL, javaScriptEnabled }) => {
  const name = `shop-${randomUUID().slice(0, 8)}`;
  const scope = `alpha/${name}`;
  const press = (label: string) => page.getByRole('button', { name: label, exact: true }).click();
  const openForm = async (link: string) => {
    await page.getByRole('link', { name: link }).first().click();
    await page.locator('#team').waitFor();
    // A new page takes the focus in its next frame. If that comes in the middle of `fill`, the text is lost.
    if (javaScriptEnabled) await page.evaluate(() => new Promise<number>((drawn) => requestAnimationFrame(drawn)));
  };
  await page.goto('/teams');
  await openForm('Onboard a team');
  await page.fill('#team', name);
  await page.fill('#scope', scope);
  await page.fill('#operator', name);
  await expect(page.locator('#max_memory')).toBeHidden();
  await page.locator('summary', { hasText: 'Set ceilings' }).click();
  await page.fill('#max_memory', '16 GB');
  await page.getByLabel('Create a user').check();
  await press('Review');
  await expect(page.locator('#max_memory')).toHaveAttribute('aria-invalid', 'true');
  await page.fill('#max_memory', '16Gi');
  await press('Review');
  await expect(page.locator('main')).toContainText(`${name} (new user)`);
  await press(`Onboard ${name}`);
  const password = await page.locator('code.secret').innerText();

  await page.goto('/policies');
  await page.getByRole('link', { name: scope }).click();
  await openForm('Edit policy');
  const windows = 'Sat 02:00-06:00\nTue 22:00-02:00';
  await page.fill('#windows', windows);
  await press('Review');
  await press('Back to the form');
  await expect(page.locator('#windows')).toHaveValue(windows);
  await page.selectOption('#restart', 'forbidden');
  await press('Review');
  await expect(page.getByRole('row')).toHaveText([/Before/, /Sat 02:00-06:00/, /Restart.*Forbidden/]);
  await press('Save policy');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(`Policy of ${scope}`);

  const context = await browser.newContext({ baseURL, javaScriptEnabled, storageState: { cookies: [], origins: [] } });
  const member = await context.newPage();
  await member.goto(page.url());
  await firstSignIn(member, name, password);
  await expect(member.locator('main')).toContainText('16Gi');
  await expect(member.getByRole('link', { name: 'Edit policy' })).toHaveCount(0);
  await context.close();

  await page.locator('summary', { hasText: 'Delete policy' }).click();
  await press('Delete policy');
  await expect(page.locator('main')).toContainText('no policy of its own');
});
