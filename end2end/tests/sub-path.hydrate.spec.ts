// Below a path of a shared host, behind nginx as docs/install/https.md has it: nothing that a page asks for or leads to lies outside that path.
import { behindNginx, trusting } from '../support/nginx.ts';
import { person } from '../support/sign-in.ts';
import { expect, hydrated, signingOut, test, you } from '../support/story.ts';

test.use({
  storageState: { cookies: [], origins: [] },
  tolerates: signingOut,
  launchOptions: ({ launchOptions }, use) => use({ ...launchOptions, args: [...launchOptions.args!, trusting] }),
});

for (const [end, way] of [['', 'hands the sub-path on'], ['/', 'takes the sub-path away']] as const)
  test.describe(`an nginx that ${way}`, () => {
    let nginx: Awaited<ReturnType<typeof behindNginx>>;
    test.beforeAll(async () => void (nginx = await behindNginx(end)));
    test.afterAll(() => nginx.close());

    test('signing in, scripts, the stream, forms, the REST document and signing out work', async ({ page, context }) => {
      const { address } = nginx;
      const outside: string[] = [];
      page.on('request', (asked) => asked.url().startsWith('http') && !asked.url().startsWith(address) && outside.push(asked.url()));

      await page.goto(`${address}?cluster=alpha`);
      await page.fill('#name', person.name);
      await page.fill('#password', person.password);
      await page.getByRole('button', { name: 'Sign in' }).click();
      await expect(page).toHaveURL(`${address}?cluster=alpha`);
      expect(await context.cookies()).toEqual([expect.objectContaining({ path: '/menagerie', secure: true })]);

      await hydrated(page);
      await expect(page.locator('.live:not(.off)'), 'nginx holds no event back').toBeVisible();
      await page.evaluate(() => Object.assign(window, { untouched: true }));
      await page.getByRole('main').getByRole('link', { name: /orders\/zk-orders/ }).first().click();
      await page.getByRole('main').getByRole('link', { name: 'Znodes' }).first().click();
      await expect(page).toHaveURL(`${address}ensembles/alpha/orders/zk-orders/znodes`);
      await expect(page.getByRole('main').getByRole('link', { name: 'brokers' }).first()).toBeVisible();
      await page.getByRole('treeitem', { name: 'controller_epoch' }).click();
      await expect(page.locator('#znode')).toHaveText('/controller_epoch');
      await page.getByRole('link', { name: 'Edit', exact: true }).click();
      await expect(page.locator('znode-editor').getByRole('textbox')).toBeFocused();
      expect(await page.evaluate(() => 'untouched' in window), 'the scripts fetched these pages').toBe(true);

      await page.goto(`${address}views?cluster=beta`);
      await page.fill('#view', way);
      await page.getByRole('button', { name: 'Save this view' }).click();
      await expect(page.locator('aside').getByRole('link', { name: way })).toHaveAttribute('href', '/menagerie/?cluster=beta');
      await page.goto(`${address}views`);
      await page.getByRole('button', { name: `Remove ${way}` }).click();
      await expect(page.locator('aside').getByRole('link', { name: way })).toHaveCount(0);

      await page.goto(`${address}api/docs`);
      // Swagger UI renders every route at once, which is slow on a busy machine.
      await expect(page.getByText('/api/v1/ensembles', { exact: true }).first()).toBeVisible({ timeout: 60_000 });

      await page.goto(`${address}audit`);
      await you(page);
      await page.locator('aside form[action="/menagerie/logout"] button').click();
      await expect(page).toHaveURL(new RegExp(`^${address}login`));
      expect(outside).toEqual([]);
    });
  });
